# node1 has no VM that could show that migrations are broken.
name: an update begins with a host that has VMs
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: vm2, owner: node2, share: vms}, {name: vm3, owner: node3, share: vms}]
timeline:
  - {at: 10s, badPatch: {effect: no-migration}}
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 8m
expect:
  update: {done: [], failed: [node2], patched: [node2]}
