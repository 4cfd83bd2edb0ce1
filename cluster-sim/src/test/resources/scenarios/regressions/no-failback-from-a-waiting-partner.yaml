# A VM does not fail back while a partner that is tied to its host waits to start.
name: no-failback-from-a-waiting-partner
seed: 5100437
nodes:
  - {name: node1, memory: 5GiB, fencing: device, disk: 42GiB}
  - {name: node2, memory: 12GiB, disk: 22GiB}
  - {name: node3, memory: 11GiB, fencing: device, disk: 12GiB}
  - {name: node4, memory: 8GiB, fencing: device, disk: 12GiB}
  - {name: node5, memory: 10GiB, fencing: device, disk: 2GiB}
  - {name: node6, memory: 8GiB, fencing: device, disk: 62GiB}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.failback: immediate, failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.balance: automatic}
racks:
  - {name: rack0, nodes: [node2, node4]}
  - {name: rack1, site: site0, nodes: [node3]}
  - {name: rack2, nodes: [node6]}
vms:
  - {name: vm1, memory: 2GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 2s, owner: node3}
  - {name: vm3, memory: 2GiB, preferredOwners: node1, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node6}
  - {name: vm4, possibleOwners: 'node4,node5', liveMigratable: false, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node4}
  - {name: vm5, memory: 1GiB, possibleOwners: 'node5,node1', maxRestarts: 15, maxRelocates: 15, startAfter: vm4, readyAfter: 1s, owner: node5, state: off}
  - {name: vm8, memory: 2GiB, maxRestarts: 15, maxRelocates: 15, readyAfter: 2s, owner: node6}
  - {name: vm9, memory: 1GiB, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, owner: node6, localDisk: 20GiB}
  - {name: vm10, memory: 1GiB, priority: low, preferredOwners: node6, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node4, state: off}
rules:
  - {name: rule0, type: separate, vms: [vm5, vm4], enforced: false, scope: rack}
  - {name: rule1, type: separate, vms: [vm8, vm4], scope: rack}
  - {name: rule2, type: together, vms: [vm3, vm10, vm9]}
timeline:
  - {at: 24.516733957s, stopCluster: {}}
repairAt: 179s
