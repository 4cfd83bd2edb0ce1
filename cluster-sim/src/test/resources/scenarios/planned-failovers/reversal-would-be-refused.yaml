name: a guest is not shut down if replication could not be reversed
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 30s, replicationFault: {vm: db, kind: reversal-refused, on: true}}
  - {at: 60s, drain: {node: node1}}
until: 600s
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
