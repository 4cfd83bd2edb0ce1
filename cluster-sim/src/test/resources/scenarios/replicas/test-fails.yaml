name: a test copy sends no heartbeat
nodes: {count: 2}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 20s, noHeartbeat: {vm: db}}
  - {at: 30s, replicaTest: {node: node1}}
until: 400s
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
