# node1 has no VM that could show that migrations work.
name: the report of an empty host says that migrations are not checked
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: vm2, owner: node2, share: vms}, {name: vm3, owner: node3, share: vms}]
timeline:
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 8m
expect:
  update: {done: [node1, node2, node3], failed: [], migratedBack: [node2, node3]}
