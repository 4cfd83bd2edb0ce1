name: a host that is off ends the wait for late hosts
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 1m, power: {node: node3, on: false}}
  - {at: 2m, network: [{node: node1, up: true}, {node: node2, up: true}]}
until: 2m40s
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
