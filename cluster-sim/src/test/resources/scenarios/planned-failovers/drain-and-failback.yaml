name: a drain moves VMs to their replicas in their start order, and the failback returns them
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: app, owner: node1, replica: node2, care: moved, plannedFailover: true, startAfter: [db]}
  - {name: web, owner: node2, replica: node1, care: moved, plannedFailover: true}
timeline:
  - {at: 60s, drain: {node: node1}}
  - {at: 200s, resume: {node: node1, failback: immediate}}
until: 500s
expect:
  vms:
    db: {node: node1, state: running, restarts: 2}
    app: {node: node1, state: running, restarts: 2}
    web: {node: node2, state: running, restarts: 0}
