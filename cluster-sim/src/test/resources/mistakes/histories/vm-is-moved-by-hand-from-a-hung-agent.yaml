name: a person moves a VM away from an agent that hangs
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, process: {node: node3, action: freeze}}
  - {at: 5.1s, moveByHand: {vm: db, to: node2}}
  - {at: 12s, process: {node: node3, action: thaw}}
until: 40s
