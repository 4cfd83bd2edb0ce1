name: a VM starts on its new host although replication cannot be reversed
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 50s, ambush: {when: failed-over, then: [{at: 0s, replicationFault: {vm: db, kind: reversal-refused, on: true}}]}}
  - {at: 60s, drain: {node: node1}}
until: 600s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
