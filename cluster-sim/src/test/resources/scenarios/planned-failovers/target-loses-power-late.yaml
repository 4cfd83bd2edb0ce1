name: the failover is completed when the target returns
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 50s, ambush: {when: failing-over, then: [{at: 0s, power: {node: node2, on: false}}, {at: 60s, power: {node: node2, on: true}}]}}
  - {at: 60s, drain: {node: node1}}
until: 600s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
