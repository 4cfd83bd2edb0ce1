name: an update stops after a host on which no VM was seen to start
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
windowsCluster:
  roles: [{name: r1, owner: node1}, {name: r2, owner: node2}, {name: r3, owner: node3}]
timeline:
  - {at: 1s, breakTestVm: {node: node1}}
  - {at: 5s, badPatch: {effect: no-start}}
  - {at: 10s, startMaintenance: {}}
until: 7m
expect:
  update: {patched: [node1], failed: [node1]}
