# A VM does not join one that can never move, because a third of their group cannot start there.
name: group-with-a-member-that-waits
seed: 950765
nodes:
  - {name: node1, memory: 5GiB}
  - {name: node2, memory: 7GiB}
  - {name: node3, memory: 4GiB}
  - {name: node4, memory: 6GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.balance: automatic}
racks:
  - {name: rack1, nodes: [node1]}
  - {name: rack2, nodes: [node2, node3]}
vms:
  - {name: vm1, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node4}
  - {name: vm2, memory: 3GiB, priority: high, liveMigratable: false, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, readyAfter: 3s, owner: node2}
  - {name: vm3, possibleOwners: 'node1,node3', maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node1}
  - {name: vm4, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node1}
  - {name: vm5, memory: 2GiB, priority: low, maxRestarts: 15, maxRelocates: 15, owner: node2, state: off}
rules:
  - {name: rule0, type: together, vms: [vm3, vm2, vm5], enforced: false}
  - {name: rule1, type: together, vms: [vm1, vm2, vm3]}
timeline:
  - {at: 47.138927159s, reboot: {node: node1}}
repairAt: 189s
