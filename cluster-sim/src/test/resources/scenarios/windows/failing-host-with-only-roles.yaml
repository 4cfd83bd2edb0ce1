name: a failing host that has only roles is evacuated, and resumed when it is well
nodes: {count: 2}
registrations: true
atomicSwitchOver: true
servers: 2
windowsCluster:
  roles: [{name: sql, owner: node1}, {name: web, owner: node1}]
timeline:
  - {at: 20s, probe: {node: node1, level: critical}}
  - {at: 5m, probe: {node: node1, level: healthy}}
until: 10m
expect:
  vms: {sql: {node: node2, restarts: 0}, web: {node: node2, restarts: 0}}
  windowsNodes: {node1: up}
