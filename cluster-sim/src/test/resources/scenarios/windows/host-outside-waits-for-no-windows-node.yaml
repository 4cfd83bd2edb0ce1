name: a host outside the Windows cluster is updated while a node of that cluster is out
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: app, owner: node1}]
windowsCluster:
  nodes: [node2, node3]
  roles: [{name: sql, owner: node2}]
timeline:
  - {at: 5s, clusterService: {node: node3, up: false}}
  - {at: 40s, startMaintenance: {limit: 2m}}
until: 6m
expect:
  update: {done: [node1], failed: []}
  vms: {sql: {node: node2, restarts: 0, migrations: 0}}
