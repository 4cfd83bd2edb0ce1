name: a pause is not repeated after its update was cancelled
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 10s, storageRepair: {for: 3m}}
  - {at: 20s, startMaintenance: {limit: 5m}}
  - {at: 90s, cancelMaintenance: {}}
until: 6m
expect:
  update: {done: []}
  nodes: {node1: {state: up}}
  vms: {sql: {node: node1, migrations: 0}}
  windowsNodes: {node1: up}
