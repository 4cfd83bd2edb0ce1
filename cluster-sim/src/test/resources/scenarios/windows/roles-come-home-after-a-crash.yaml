name: a later failback brings home the roles that failed over, except one that a person has moved since
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true, possibleOwners: [node1, node2]}
    - {name: web, owner: node1}
    - {name: app, owner: node1, monitored: true}
timeline:
  - {at: 20s, possibleOwners: {vm: app, nodes: [node1, node2]}}
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 2m, power: {node: node1, on: true}}
  - {at: 2m, possibleOwners: {vm: app, nodes: [node1, node2, node3]}}
  - {at: 8m, migrate: {vm: app, to: node3}}
  - {at: 9m, resume: {node: node1, failback: immediate}}
until: 11m
expect:
  vms:
    sql: {node: node1, state: running, restarts: 1, migrations: 1}
    web: {node: node1, restarts: 1, migrations: 1}
    app: {node: node3, state: running, restarts: 1, migrations: 1}
