# The drain must not take vm7 for saved while its start is under way.
name: a drain saves a VM that is starting
seed: 7820272
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm2, memory: 3GiB, liveMigratable: false, owner: node1}
  - {name: vm3, memory: 3GiB, owner: node1}
  - {name: vm4, memory: 3GiB, owner: node1}
  - {name: vm7, memory: 2GiB, liveMigratable: false, owner: node1}
timeline:
  - {at: 1s, updateTimes: {update: 216s, reboot: 130s}}
  - {at: 10s, maintenance: {immovable: save, reboots: on-request, limit: 600s, maxFailures: 2}}
  - {at: 218.040274568s, stopCluster: {deadline: 60s}}
  - {at: 219.428213452s, power: {node: node1, on: false}}
  - {at: 287.659584432s, power: {node: node1, on: true}}
  - {at: 307.162311907s, process: {node: node2, action: restart}}
repairAt: 403s
