name: an update drains no host on the word of an old reading of possible owners, however slow the new one is
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: licence, owner: node1}
    - {name: web, owner: node1}
timeline:
  - {at: 90s, possibleOwners: {vm: licence, nodes: [node1]}}
  - {at: 90s, windowsQuery: {signal: owners, takes: 90s, node: node1}}
  - {at: 100s, startMaintenance: {limit: 10m}}
until: 8m
expect:
  update: {done: [], failed: [node1]}
  vms:
    licence: {node: node1, restarts: 0, migrations: 0}
    web: {node: node1, restarts: 0, migrations: 0}
  windowsNodes: {node1: up, node2: up, node3: up}
