name: a prepared VM starts without its replica's host if most voters have kept their votes
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, prepareReplica: true}
timeline:
  - {at: 30s, power: {node: node2, on: false}}
  - {at: 31s, power: {node: node1, on: false}}
  - {at: 60s, power: {node: node1, on: true}}
until: 4m
expect:
  vms: {db: {node: node1, state: running}}
