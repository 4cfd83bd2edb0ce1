name: the last host keeps its VMs running when the witness dies after the other host
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: till, owner: node1}
timeline:
  - {at: 20s, power: {node: node2, on: false}}
  - {at: 13m, power: {node: files, on: false}}
  - {at: 15m, power: [{node: files, on: true}, {node: node2, on: true}]}
until: 17m
expect:
  vms: {till: {state: running, node: node1, restarts: 0}}
  maxOutage: {till: 0s}
