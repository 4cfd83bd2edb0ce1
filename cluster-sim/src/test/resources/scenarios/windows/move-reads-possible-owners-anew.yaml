name: a move is judged by the possible owners of the moment, and a drain outlasts a reading of them that is slow
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true, possibleOwners: [node1]}
timeline:
  - {at: 100s, possibleOwners: {vm: sql, nodes: [node2, node3, node1]}}
  - {at: 101s, migrate: {vm: sql, to: node2}}
  - {at: 3m, possibleOwners: {vm: sql, nodes: [node2, node3]}}
  - {at: 3m, windowsQuery: {signal: owners, takes: 3m}}
  - {at: 190s, drain: {node: node2}}
until: 5m
expect:
  vms:
    sql: {node: node3, state: running, restarts: 0, migrations: 2}
