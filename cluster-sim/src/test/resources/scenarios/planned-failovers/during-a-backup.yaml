name: the guest runs until its backup has ended
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 55s, backup: {vm: db, for: 100s}}
  - {at: 60s, drain: {node: node1}}
until: 600s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
  maxOutage: {db: 40s}
