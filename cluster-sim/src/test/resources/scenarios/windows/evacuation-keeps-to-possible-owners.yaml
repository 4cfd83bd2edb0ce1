name: an evacuation without a pause keeps to possible owners, and one role that cannot move holds up no other
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: app, owner: node1}
    - {name: licence, owner: node1, possibleOwners: [node1]}
    - {name: sql, owner: node1, possibleOwners: [node1, node3]}
    - {name: mail, owner: node3}
timeline:
  - {at: 10s, storageRepair: {for: 20m}}
  - {at: 10s, roleMigration: {vm: app, outcome: fails}}
  - {at: 30s, probe: {node: node1, level: critical}}
  - {at: 4m, roleMigration: {vm: app, outcome: works}}
until: 8m
expect:
  vms:
    app: {node: node2, restarts: 0, migrations: 1}
    licence: {node: node1, restarts: 0, migrations: 0}
    sql: {node: node3, restarts: 0, migrations: 1}
