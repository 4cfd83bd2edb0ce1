name: a repair that outlasts the limit stops the update, and fails no host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 10s, storageRepair: {for: 6m}}
  - {at: 20s, startMaintenance: {limit: 2m}}
until: 8m
expect:
  update: {done: [], failed: []}
  nodes: {node1: {state: up}}
  vms: {sql: {node: node1, migrations: 0}}
  windowsNodes: {node1: up}
