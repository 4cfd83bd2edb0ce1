name: replication is reversed after a failover
nodes: {count: 2}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - {at: 65s, replicaFailover: {node: node1}}
  - {at: 90s, power: {node: node1, on: true}}
  - {at: 180s, reverseReplication: {vm: db}}
until: 300s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
