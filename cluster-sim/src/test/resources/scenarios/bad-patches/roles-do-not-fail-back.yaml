name: an update stops at a Windows node to which no role can return
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 10s, badPatch: {effect: no-migration}}
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 8m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
  vms:
    web: {node: node2, state: running, restarts: 0}
    mail: {node: node3, state: running, restarts: 0}
