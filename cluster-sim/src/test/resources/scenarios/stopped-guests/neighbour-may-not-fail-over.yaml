name: no VM restarts for a drain that another VM fails
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: web, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: app, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, drain: {node: node1}}
until: 3m
expect:
  vms: {db: {node: node1, state: running, restarts: 0}, web: {node: node1, state: running, restarts: 0}}
