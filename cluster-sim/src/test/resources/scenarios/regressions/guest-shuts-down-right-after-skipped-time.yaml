# The poll that finds vm1 off is requested at the moment when the skipped time ends.
name: guest-shuts-down-right-after-skipped-time
seed: 8965172
nodes:
  - {name: node1, memory: 9GiB}
  - {name: node2, memory: 6GiB}
  - {name: node3, memory: 10GiB}
servers: 3
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
replaceServersAfter: 9s
settings: {lease.duration: 12s250ms, failover.failback: immediate, failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.balance: automatic}
racks:
  - {name: rack2, nodes: [node1, node2, node3]}
vms:
  - {name: vm1, memory: 3GiB, priority: low, preferredOwners: node2, liveMigratable: false, owner: node3}
  - {name: vm2, priority: low, readyAfter: 1s, owner: node3}
  - {name: vm3, memory: 3GiB, priority: low, readyAfter: 4s, owner: node3}
rules:
  - {name: rule0, type: together, vms: [vm2, vm3]}
timeline:
  - {at: 1s, updateTimes: {update: 26s, reboot: 96s}}
  - {at: 13.996606194s, guestShutdown: {vm: vm1}}
  - {at: 87.822163996s, process: {node: node1, action: restart}}
  - {at: 98.539001261s, balance: {}}
repairAt: 144s
