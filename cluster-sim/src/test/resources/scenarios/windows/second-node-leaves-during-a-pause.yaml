name: a node's pause does not explain the stale copy of a second node that was away meanwhile
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2019
  roles:
    - {name: sql, owner: node2}
timeline:
  - {at: 20s, windowsPause: {node: node1, paused: true}}
  - {at: 1m, storageRepair: {for: 20m, kind: hung}}
  - {at: 2m, windowsIsolation: {node: node3, on: true}}
  - {at: 150s, windowsIsolation: {node: node3, on: false}}
until: 6m
expect:
  problems: [windows-cluster-degraded]
