name: a cluster of functional level 8 makes no planned failover
nodes: {count: 2}
registrations: true
featureLevel: 8 # the last level without planned failovers
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 60s, migrate: {vm: db, to: node2, type: restart}}
until: 600s
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
