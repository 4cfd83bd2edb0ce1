name: while their witness has failed, two nodes do not survive an orderly shutdown until a person forces the quorum
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
windowsCluster:
  witness: true
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
timeline:
  - {at: 10s, windowsWitness: {up: false}}
  - {at: 30s, shutdown: {node: node1}}
  - {at: 3m, windowsForcedQuorum: {node: node2, on: true}}
until: 5m
expect:
  roles: {sql: online, web: online}
  vms: {web: {restarts: 1}}
  windowsNodes: {node1: down, node2: up}
