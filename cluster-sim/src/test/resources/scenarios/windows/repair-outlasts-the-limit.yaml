name: a pause that is refused until the limit fails the update, and leaves the node up
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
featureLevel: newest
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
  update: {done: [], failed: [node1]}
  nodes: {node1: {state: up}}
  vms: {sql: {node: node1, migrations: 0}}
  windowsNodes: {node1: up}
