name: without its witness, a Windows cluster of two ends with the node that has the vote
nodes: {count: 2}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2, monitored: true}
timeline:
  - {at: 10s, windowsWitness: {up: false}}
  - {at: 30s, power: {node: node1, on: false}}
until: 3m
expect:
  roles: {sql: offline, web: offline}
  windowsNodes: {node1: down, node2: down}
