name: the roles of a quarantined node leave live
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node1}, {name: mail, owner: node1}]
timeline:
  - {at: 30s, windowsQuarantine: {node: node1, on: true}}
until: 3m
expect:
  vms: {sql: {state: running, restarts: 0, migrations: 1}, web: {restarts: 0, migrations: 1}}
  windowsNodes: {node1: quarantined}
