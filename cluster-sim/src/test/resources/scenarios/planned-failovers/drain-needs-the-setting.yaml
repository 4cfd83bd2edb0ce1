name: a drain leaves a VM alone that is not set to fail over
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 60s, drain: {node: node1}}
until: 600s
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
