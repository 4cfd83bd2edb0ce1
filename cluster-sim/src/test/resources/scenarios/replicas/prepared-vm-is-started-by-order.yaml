name: an administrator starts a prepared VM whose replica's host stays off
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
  - {at: 6m, start: {vm: db}}
until: 7m
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
