name: a node that a person has paused in Windows ends an update at the limit, and stays paused
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 5s, windowsPause: {node: node3, paused: true}}
  - {at: 40s, startMaintenance: {limit: 2m}}
until: 5m
expect:
  update: {done: [], failed: []}
  vms: {sql: {node: node1, migrations: 0}}
  windowsNodes: {node1: up, node2: up, node3: drained}
