name: a move to the replica's host is a planned failover
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 60s, migrate: {vm: db, to: node2}}
until: 600s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
