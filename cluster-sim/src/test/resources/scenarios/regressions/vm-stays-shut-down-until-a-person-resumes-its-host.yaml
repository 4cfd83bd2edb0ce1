name: a VM that a person's drain has shut down stays off until that person resumes its host
nodes: {count: 3}
registrations: true
vms: [{name: vm1, liveMigratable: false, owner: node1}]
timeline:
  - {at: 20s, drain: {node: node1, immovable: shut-down}}
repairAt: 60s
