name: a resume starts a VM that its drain shut down, although it has no automatic start
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: lab, owner: node2, liveMigratable: false, priority: no-auto-start}
timeline:
  - {at: 20s, drain: {node: node2, immovable: shut-down}}
  - {at: 2m, resume: {node: node2}}
until: 3m
expect:
  vms: {lab: {node: [node2], state: running}}
