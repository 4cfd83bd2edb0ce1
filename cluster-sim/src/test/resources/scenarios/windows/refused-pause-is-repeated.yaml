name: a failing host's pause is repeated until Windows accepts it
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: sql, owner: node1, monitored: true}]
timeline:
  - {at: 10s, storageRepair: {for: 2m}}
  - {at: 30s, probe: {node: node1, level: critical}}
until: 5m
expect:
  windowsNodes: {node1: drained}
