name: a host that wakes up does not wait for a slow pause
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 29s, network: {node: node3, up: false}}
  - {at: 30s, sleep: {node: node3, asleep: true}}
  - {at: 3m, sleep: {node: node3, asleep: false}}
  # The simulator neither suspends a slow host nor slows a sleeping one.
  - {at: 3m, slowToStop: {node: node3, pause: 8s, turnOff: 100ms, sudden: true}}
until: 4m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
