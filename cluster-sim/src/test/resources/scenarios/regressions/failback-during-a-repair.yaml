# A VM fails back while a rule near it is being mended, and the repair then takes it away again.
name: failback-during-a-repair
seed: 3073
nodes:
  - {name: node1, memory: 15GiB, disk: 22GiB}
  - {name: node2, memory: 10GiB, disk: 22GiB}
  - {name: node3, memory: 8GiB, disk: 32GiB}
  - {name: node4, memory: 10GiB, disk: 42GiB}
  - {name: node5, memory: 13GiB, disk: 52GiB}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
featureLevel: 5
settings: {lease.duration: 12s250ms, failover.failback: immediate, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.spareHosts: 1, placement.preempt: true, placement.balance: automatic}
racks:
  - {name: rack0, site: site1, nodes: [node4]}
  - {name: rack1, site: site0, nodes: [node3]}
  - {name: rack2, site: site1, nodes: [node1, node2, node5]}
vms:
  - {name: vm1, memory: 2GiB, preferredOwners: node1, maxRestarts: 15, maxRelocates: 15, readyAfter: 2s, owner: node5}
  - {name: vm2, maxRestarts: 15, maxRelocates: 15, owner: node4, localDisk: 20GiB}
  - {name: vm3, memory: 3GiB, priority: low, maxRestarts: 15, maxRelocates: 15, owner: node4, localDisk: 20GiB}
  - {name: vm4, priority: low, maxRestarts: 15, maxRelocates: 15, startAfter: vm3, readyAfter: 3s, owner: node5, localDisk: 10GiB}
  - {name: vm5, memory: 2GiB, priority: high, preferredOwners: node3, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node1}
  - {name: vm6, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, startAfter: vm2, owner: node5}
  - {name: vm7, priority: low, possibleOwners: 'node3,node4', maxRestarts: 15, maxRelocates: 15, startAfter: vm3, readyAfter: 3s, owner: node3}
  - {name: vm8, memory: 1GiB, priority: high, preferredOwners: node4, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node2}
rules:
  - {name: rule0, type: separate, vms: [vm6, vm8, vm1]}
  - {name: rule1, type: together, vms: [vm2, vm6]}
faults:
  - {vm: vm1, migrateFails: 2}
  - {vm: vm2, migrateFails: 3, onlyOn: [node1]}
  - {vm: vm4, startFails: 4, onlyOn: [node1]}
  - {vm: vm6, migrateFails: 3, onlyOn: [node4]}
  - {vm: vm7, stopFails: 2}
timeline:
  - {at: 18.800551375s, migrate: {vm: vm3}}
  - {at: 39.391795337s, reboot: {node: node1}}
  - {at: 121.862130033s, power: {node: node4, on: false}}
  - {at: 139.176940468s, power: {node: node4, on: true}}
repairAt: 155s
