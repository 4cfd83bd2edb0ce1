name: the failover waits until the replica shows the last changes
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, protection: moved, plannedFailover: true}
timeline:
  - {at: 30s, replicationFault: {vm: db, kind: type-late, on: true}}
  - {at: 60s, drain: {node: node1}}
until: 600s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
