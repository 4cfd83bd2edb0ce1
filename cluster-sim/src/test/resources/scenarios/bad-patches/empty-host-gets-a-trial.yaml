name: an empty host is proven by the migration of a VM of another host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: vm2, owner: node2, share: vms}, {name: vm3, owner: node3, share: vms}]
timeline:
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 8m
expect:
  update: {done: [node1, node2, node3], failed: [], migratedBack: [node1, node2, node3]}
