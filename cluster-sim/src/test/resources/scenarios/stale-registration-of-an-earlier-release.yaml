# Before the upgrade is committed, a failover imports in place. Afterwards the owner moves the definition away, and the old
# host removes its registration.
name: a stale registration from before an upgrade is cleared
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
featureLevel: 5 # its first failover imports in place, and the level is raised afterwards
vms:
  - {name: db, owner: node1, possibleOwners: [node1, node2]}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, power: {node: node1, on: true}}
  - {at: 120s, commitUpgrade: {}}
  - {at: 160s, migrate: {vm: db, to: node1}}
until: 200s
expect:
  vms: {db: {node: node1, state: running, restarts: 1}}
