name: a drain that prefers planned failovers saves only the VM that has no replica
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: print, owner: node1, care: moved, liveMigratable: false}
timeline:
  - {at: 60s, drain: {node: node1, immovable: save, preferPlannedFailover: true}}
until: 200s
expect:
  vms:
    db: {node: node2, state: running, restarts: 1}
    print: {node: node1, state: saved, restarts: 0}
