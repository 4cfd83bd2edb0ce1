# A VM joins its new group, and the group then fails back to the node that the VM has left.
name: repair-that-failback-undoes
nodes:
  - {name: node1, memory: 16GiB}
  - {name: node2, memory: 16GiB}
  - {name: node3, memory: 16GiB}
settings: {lease.duration: 3500ms, failover.failback: immediate}
vms:
  - {name: vm1, memory: 2GiB, preferredOwners: node1, owner: node1}
  - {name: vm2, memory: 2GiB, owner: node2}
  - {name: vm3, memory: 2GiB, owner: node2}
timeline:
  - {at: 30s, addRule: {name: shop, type: together, vms: [vm1, vm2, vm3]}}
repairAt: 90s
