name: a repair after a planned drain becomes a problem when it has not advanced for an hour
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2022
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
timeline:
  - {at: 90s, drain: {node: node1}}
  - {at: 3m, resume: {node: node1}, storageRepair: {for: 3h, kind: hung}}
until: 70m
expect:
  problems: [windows-cluster-degraded]
