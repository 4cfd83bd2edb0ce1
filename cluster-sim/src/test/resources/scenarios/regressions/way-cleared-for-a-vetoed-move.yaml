# A VM makes way for a move that would break another rule, and so never begins.
name: way-cleared-for-a-vetoed-move
seed: 931217
nodes:
  - {name: node1, memory: 16GiB, fencing: device}
  - {name: node2, memory: 16GiB}
  - {name: node3, memory: 13GiB}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: true
secondNetwork: false
featureLevel: 5
settings: {failover.failback: immediate, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, priority: high, maxRestarts: 15, maxRelocates: 15, owner: node2}
  - {name: vm2, memory: 3GiB, priority: low, maxRestarts: 15, maxRelocates: 15, readyAfter: 1s, owner: node3}
  - {name: vm3, memory: 1GiB, preferredOwners: node2, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, readyAfter: 2s, owner: node1}
  - {name: vm4, memory: 1GiB, preferredOwners: node2, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node2}
  - {name: vm6, memory: 2GiB, priority: low, maxRestarts: 15, maxRelocates: 15, readyAfter: 1s, owner: node3}
  - {name: vm7, memory: 1GiB, preferredOwners: node1, liveMigratable: false, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node3}
rules:
  - {name: rule0, type: separate, vms: [vm6, vm7, vm3]}
  - {name: rule1, type: separate, vms: [vm4, vm2, vm6]}
  - {name: rule2, type: together, vms: [vm2, vm6], scope: rack}
timeline:
  - {at: 24.356394884s, migrate: {vm: vm3, to: node1, type: restart}}
repairAt: 232s
