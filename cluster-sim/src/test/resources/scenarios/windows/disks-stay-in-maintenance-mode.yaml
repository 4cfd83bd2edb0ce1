name: disks that a person has left in maintenance mode are a problem
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2019
  roles:
    - {name: sql, owner: node1, monitored: true}
timeline:
  - {at: 10s, storageMaintenance: {node: node2, on: true}}
until: 8m
expect:
  problems: [windows-cluster-degraded]
