name: an update waits while the cluster service of another node is stopped
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 5s, clusterService: {node: node3, up: false}}
  - {at: 40s, startMaintenance: {limit: 5m}}
  - {at: 3m, clusterService: {node: node3, up: true}}
until: 12m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}, mail: {state: running, restarts: 1}}
  windowsNodes: {node1: up, node2: up, node3: up}
