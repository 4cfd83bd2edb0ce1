name: a failing host's roles are live migrated one by one while Windows refuses its pause, which follows later
nodes: {count: 2}
registrations: true
atomicSwitchOver: true
servers: 2
windowsCluster:
  storage: s2d-2022
  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node1}, {name: mail, owner: node1}]
timeline:
  - {at: 10s, storageRepair: {for: 20m}}
  - {at: 30s, probe: {node: node1, level: critical}}
until: 4m
expect:
  vms:
    sql: {node: node2, state: running, restarts: 0, migrations: 1}
    web: {node: node2, restarts: 0, migrations: 1}
    mail: {node: node2, restarts: 0, migrations: 1}
