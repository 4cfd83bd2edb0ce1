name: the survivor of two nodes has no quorum of Drover's, and still tells the outage of the other's role
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1}
    - {name: web, owner: node2}
timeline:
  - {at: 40s, windowsIsolation: {node: node1, on: true}, power: {node: node1, on: false}}
until: 7m
expect:
  vms: {sql: {restarts: 1}}
