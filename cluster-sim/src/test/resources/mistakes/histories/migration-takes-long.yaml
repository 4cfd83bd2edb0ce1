name: a migration takes longer than its limit, and advances
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 2s, slowMigration: {vm: db, takes: 35m}}
  - {at: 5s, migrate: {vm: db, to: node2}}
until: 36m
