name: an isolated host keeps a pinned VM
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data, possibleOwners: [node3]}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, network: {node: node3, up: false}}
  - {at: 55s, network: {node: node3, up: true}}
until: 3m
expect:
  vms: {mail: {node: node3, state: running, restarts: 0}}
