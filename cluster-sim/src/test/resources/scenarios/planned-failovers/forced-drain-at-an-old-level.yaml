name: a forced drain makes no planned failover at an older functional level
nodes: {count: 2}
registrations: true
featureLevel: 8 # the last level without planned failovers
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 60s, drain: {node: node1, force: true}}
until: 600s
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
