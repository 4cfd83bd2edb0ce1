name: roles that Windows turns off for want of quorum have an unplanned outage
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1}
    - {name: web, owner: node2}
timeline:
  - {at: 40s, power: {node: node1, on: false}}
  - {at: 60s, windowsWitness: {up: false}}
  - {at: 200s, windowsWitness: {up: true}, power: {node: node1, on: true}}
until: 6m
expect:
  roles: {sql: online, web: online}
