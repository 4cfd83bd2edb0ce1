# The owner moves the definition while it cannot write records. Its next agent finds the guest paused for the lease.
name: a paused guest keeps its memory although its record names an earlier definition
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
featureLevel: 5 # its first failover imports in place, and the level is raised afterwards
vms:
  - {name: db, owner: node1, possibleOwners: [node1, node2]}
watchdogRenews: false
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, power: {node: node1, on: true}}
  - {at: 120s, commitUpgrade: {}}
  - {at: 124s, coordinationLink: {node: node2, up: false}}
  - {at: 128s, coordination: {up: false}, process: {node: node2, action: kill}}
  - {at: 132s, process: {node: node2, action: restart}}
  - {at: 150s, coordination: {up: true}, coordinationLink: {node: node2, up: true}}
until: 240s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
