name: a cancellation starts the VM where it was
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 50s, ambush: {when: preparing, then: [{at: 0s, cancel: {vm: db}}]}}
  - {at: 60s, migrate: {vm: db, to: node2}}
until: 600s
expect:
  vms: {db: {node: node1, state: running, restarts: 1}}
