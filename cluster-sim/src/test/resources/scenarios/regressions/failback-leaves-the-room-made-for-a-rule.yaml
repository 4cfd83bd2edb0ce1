# vm4 leaves its preferred owner to make room for vm1, and must not fail back before vm1 has moved.
name: failback-leaves-the-room-made-for-a-rule
seed: 8960711
nodes:
  - {name: node1, memory: 7GiB}
  - {name: node2, memory: 11GiB}
  - {name: node3, memory: 12GiB}
  - {name: node4, memory: 13GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
replaceServersAfter: 23s
settings: {lease.duration: 12s250ms, failover.failback: immediate, placement.preempt: true}
racks:
  - {name: rack0, nodes: [node3]}
  - {name: rack2, nodes: [node2, node4]}
vms:
  - {name: vm1, readyAfter: 1s, owner: node1}
  - {name: vm2, memory: 2GiB, preferredOwners: node1, liveMigratable: false, readyAfter: 3s, owner: node2}
  - {name: vm3, priority: low, preferredOwners: node1, startAfter: vm1, readyAfter: 2s, owner: node3}
  - {name: vm4, memory: 2GiB, preferredOwners: node3, readyAfter: 2s, owner: node3}
  - {name: vm5, memory: 3GiB, priority: high, preferredOwners: node3, readyAfter: 2s, owner: node1, state: off}
  - {name: vm6, preferredOwners: node3, startAfter: vm3, readyAfter: 3s, owner: node3}
  - {name: vm7, memory: 3GiB, priority: high, possibleOwners: 'node4,node3', readyAfter: 2s, owner: node4, state: off}
rules:
  - {name: rule0, type: together, vms: [vm6, vm1], scope: rack}
  - {name: rule1, type: separate, vms: [vm1, vm3], enforced: false, scope: rack}
  - {name: rule2, type: together, vms: [vm3, vm5]}
repairAt: 30s
