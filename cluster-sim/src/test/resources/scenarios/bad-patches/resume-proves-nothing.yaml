name: a host whose test VM has failed stays unproven after its resume
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
windowsCluster:
  roles: [{name: r1, owner: node1}, {name: r2, owner: node2}, {name: r3, owner: node3}]
timeline:
  - {at: 5s, badPatch: {effect: no-start}}
  - {at: 10s, startMaintenance: {}}
  - {at: 4m, resume: {node: node1, failback: immediate}}
  - {at: 5m, startMaintenance: {}}
until: 9m
expect:
  update: {patched: [node1]}
