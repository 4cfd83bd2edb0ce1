name: two Windows nodes with only roles are updated, and Drover has no witness
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
timeline:
  - {at: 30s, startMaintenance: {}}
until: 10m
expect:
  update: {done: [node1, node2]}
  vms:
    sql: {state: running, restarts: 0}
    web: {restarts: 0}
  windowsNodes: {node1: up, node2: up}
