# Release 0.6.0 has left its clusters one second to pause. A pause of 2 s then cost the guests their memory.
name: an upgraded cluster gets the time to pause that a new one has
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
featureLevel: 8
settings: {lease.toleratedInterruption: 10s}
vms:
  - {name: vm1, owner: node1, share: data}
  - {name: vm2, owner: node1, share: data}
timeline:
  - {at: 2s, slowToStop: {node: node1, pause: 2s, turnOff: 200ms}}
  - {at: 90s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 110s, network: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
until: 200s
expect:
  vms: {vm1: {state: running, restarts: 0}, vm2: {state: running, restarts: 0}}
