name: roles that Windows turns off for want of quorum have an unplanned outage, also while all agents run
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1}
    - {name: web, owner: node2}
timeline:
  - {at: 40s, windowsWitness: {up: false}}
  - {at: 60s, clusterService: {node: node1, up: false}}
  - {at: 200s, windowsWitness: {up: true}, clusterService: {node: node1, up: true}}
until: 6m
expect:
  roles: {sql: online, web: online}
