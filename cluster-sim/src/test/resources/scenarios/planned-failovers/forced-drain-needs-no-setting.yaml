name: a forced drain moves a VM to its replica without the setting
nodes: {count: 2}
registrations: true
featureLevel: newest
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 60s, drain: {node: node1, force: true}}
until: 600s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
