# The share is full, so the failover imports in place. Later the owner moves the configuration away, and the old host
# removes its registration.
name: a stale registration after an import in place is cleared
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, possibleOwners: [node1, node2]}
timeline:
  - {at: 30s, power: {node: node1, on: false}, fileFault: {vm: db, after: 0, kind: full, for: 25s}}
  - {at: 58s, disarm: {}}
  - {at: 60s, power: {node: node1, on: true}}
  - {at: 120s, arm: {}}
  - {at: 160s, migrate: {vm: db, to: node1}}
until: 200s
expect:
  vms: {db: {node: node1, state: running, restarts: 1}}
