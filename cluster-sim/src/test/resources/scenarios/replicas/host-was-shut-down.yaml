name: a host is shut down cleanly, and never returns
nodes: {count: 2}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, shutdown: {node: node1}}
  - {at: 90s, confirmDead: {node: node1}}
  - {at: 95s, replicaFailover: {node: node1}}
until: 240s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
