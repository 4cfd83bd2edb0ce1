# A VM that stays with its dead host keeps another out of that rack, so that one is not called safe.
name: a-vm-left-behind-bars-its-rack
seed: 5100260
nodes:
  - {name: node1, memory: 8GiB, disk: 32GiB}
  - {name: node2, memory: 8GiB, disk: 12GiB}
  - {name: node3, memory: 12GiB, disk: 22GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
settings: {lease.duration: 3500ms, failover.failback: immediate, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.spareHosts: 1}
racks:
  - {name: rack1, nodes: [node1, node2]}
  - {name: rack2, site: site1, nodes: [node3]}
vms:
  - {name: vm1, memory: 2GiB, priority: high, possibleOwners: 'node1,node2', maxRestarts: 15, maxRelocates: 15, readyAfter: 1s, owner: node1}
  - {name: vm2, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, owner: node3}
  - {name: vm3, memory: 2GiB, preferredOwners: node2, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node1, localDisk: 10GiB}
rules:
  - {name: rule0, type: separate, vms: [vm1, vm3, vm2], scope: rack}
repairAt: 165s
