name: a pinned role that a person has turned off fails no update, and stays off
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: licence, owner: node1, possibleOwners: [node1]}
    - {name: web, owner: node1}
timeline:
  - {at: 10s, byHand: {vm: licence, action: turn-off}}
  - {at: 50s, startMaintenance: {limit: 5m}}
until: 8m
expect:
  update: {done: [node1, node2, node3], failed: []}
  roles: {licence: offline, web: online}
  vms: {web: {node: node1, restarts: 0}}
  windowsNodes: {node1: up, node2: up, node3: up}
  problems: []
