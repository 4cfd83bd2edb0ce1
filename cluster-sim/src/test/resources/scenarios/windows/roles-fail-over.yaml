name: Windows fails the roles of a dead node over, with the vote of its witness
nodes: {count: 2}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node1}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
until: 3m
expect:
  vms:
    sql: {node: node2, state: running, restarts: 1}
    web: {node: node2, restarts: 1}
  windowsNodes: {node1: down, node2: up}
  roles: {sql: online, web: online}
