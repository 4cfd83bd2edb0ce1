name: a second resume brings back the roles that the first left away
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node1}, {name: mail, owner: node2}]
timeline:
  - {at: 30s, drain: {node: node1}}
  - {at: 90s, resume: {node: node1, failback: none}}
  - {at: 2m, resume: {node: node1, failback: immediate}}
until: 4m
expect:
  vms:
    sql: {node: node1, state: running, restarts: 0, migrations: 2}
    web: {node: node1, restarts: 0, migrations: 2}
    mail: {node: node2, restarts: 0, migrations: 0}
