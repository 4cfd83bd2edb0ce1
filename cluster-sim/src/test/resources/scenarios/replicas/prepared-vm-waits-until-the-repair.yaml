name: a prepared VM that waits for its replica runs once all hosts have returned
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, prepareReplica: true}
timeline:
  - {at: 30s, shutdown: {node: witness}}
  - {at: 60s, shutdown: {node: node2}}
  - {at: 90s, shutdown: {node: node1}}
  - {at: 3m, power: {node: node1, on: true}}
repairAt: 5m
until: 10m
