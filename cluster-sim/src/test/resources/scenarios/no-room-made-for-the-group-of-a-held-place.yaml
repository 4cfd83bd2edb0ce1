# A VM waits for another, and has a place beside its partner. No VM moves aside for the two.
name: no room made for the group of a held place
seed: 750839
nodes:
  - {name: node1, memory: 3GiB, fencing: device, disk: 32GiB}
  - {name: node2, memory: 2GiB, disk: 22GiB}
  - {name: node3, memory: 5GiB, disk: 22GiB}
  - {name: node4, memory: 3GiB, fencing: device, disk: 32GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {failover.failback: immediate, failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.balance: automatic}
vms:
  - {name: vm1, memory: 2GiB, liveMigratable: false, readyAfter: 1s, owner: node4}
  - {name: vm2, memory: 2GiB, preferredOwners: node1, startAfter: vm1, readyAfter: 3s, owner: node3}
  - {name: vm3, memory: 1GiB, liveMigratable: false, startAfter: vm2, readyAfter: 1s, owner: node4}
  - {name: vm4, memory: 2GiB, priority: high, startAfter: vm3, readyAfter: 4s, owner: node1}
rules:
  - {name: rule0, type: separate, vms: [vm3, vm1], scope: site}
  - {name: rule1, type: separate, vms: [vm4, vm1], scope: site}
  - {name: rule2, type: together, vms: [vm4, vm3]}
timeline:
  - {at: 28.398251575s, leaderChange: {}}
  - {at: 36.680054394s, maintenance: {immovable: shut-down, limit: 59s, maxFailures: 1, failsOn: [node3]}}
repairAt: 61s
