# Drover has no coordinator while node2 is away, so only its new boot id shows that the roles may have failed over.
name: roles that fail over unseen do not show that the updated host takes migrations
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
timeline:
  - {at: 1s, badPatch: {effect: no-migration}}
  - {at: 10s, startMaintenance: {limit: 4m}}
  - {at: 188s, power: {node: node2, on: false}}
  - {at: 190s, power: {node: node2, on: true}}
until: 10m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
