name: a bad patch passes a host without VMs, and stops at the next
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
featureLevel: newest
vms: [{name: vm2, owner: node2}, {name: vm3, owner: node3}]
timeline:
  - {at: 10s, badPatch: {effect: no-migration}}
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 8m
expect:
  update: {done: [node1], failed: [node2], patched: [node1, node2]}
