# No role can migrate to node1. Then node2 dies, and Windows restarts its role there.
name: a role that fails over to an updated host does not show that it takes migrations
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: files, owner: node1}
    - {name: web, owner: node2}
timeline:
  - {at: 1s, badPatch: {effect: no-migration}}
  - {at: 10s, startMaintenance: {limit: 4m}}
  - {at: 150s, power: {node: node2, on: false}}
  - {at: 200s, power: {node: node2, on: true}}
until: 10m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
