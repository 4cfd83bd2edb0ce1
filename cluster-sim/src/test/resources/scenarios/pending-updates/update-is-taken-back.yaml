name: an update that is pending again after the reboot fails its host
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
windowsCluster:
  roles: [{name: r1, owner: node1}, {name: r2, owner: node2}, {name: r3, owner: node3}]
timeline:
  - {at: 1s, updateCheck: {node: node1, finds: again}}
  - {at: 10s, startMaintenance: {}}
until: 5m
expect:
  update: {done: [], failed: [node1]}
