name: a preparation without progress is cancelled, and the VM starts where it was
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 30s, replicationFault: {vm: db, kind: stall, on: true}}
  - {at: 60s, drain: {node: node1}}
until: 1200s
expect:
  vms: {db: {node: node1, state: running, restarts: 1}}
