name: a shutdown lets a migration finish that has little left after six minutes
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
vms:
  - {name: db, owner: node1, share: vms}
timeline:
  - {at: 10s, slowMigration: {vm: db, takes: 7m}}
  - {at: 20s, shutdown: {node: node1}}
until: 10m
expect:
  vms: {db: {node: [node2, node3], state: running, restarts: 0, migrations: 1}}
  maxOutage: {db: 2s}
