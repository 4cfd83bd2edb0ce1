name: two nodes without a witness are a problem, and still survive the reboots of an update
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
windowsCluster:
  witness: false
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
timeline:
  - {at: 20s, startMaintenance: {}}
until: 8m
expect:
  update: {done: [node1, node2], failed: []}
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}}
  problems: [windows-cluster-degraded]
