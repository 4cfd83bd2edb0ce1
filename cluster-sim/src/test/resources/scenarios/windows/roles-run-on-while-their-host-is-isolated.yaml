name: the roles of an isolated host that nobody hears are not said to have restarted
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node3, monitored: true}
    - {name: web, owner: node3}
timeline:
  - {at: 30s, windowsIsolation: {node: node3, on: true}, certificate: {node: node3, valid: false}}
repairAt: 90s
until: 4m
expect:
  vms:
    sql: {node: node3, state: running, restarts: 0}
    web: {node: node3, restarts: 0}
