name: a VM is not called safe while one that must avoid its rack waits
seed: 101435
nodes:
  - {name: node1, memory: 11GiB, fencing: device}
  - {name: node2, memory: 9GiB, fencing: device}
  - {name: node3, memory: 12GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
replaceServersAfter: 11s
featureLevel: 6
settings: {failover.failback: immediate, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.spareHosts: 1, placement.preempt: true}
racks:
  - {name: rack1, nodes: [node1]}
  - {name: rack2, nodes: [node2, node3]}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, memory: 1GiB, priority: high, preferredOwners: node1, owner: node1}
  - {name: vm3, priority: low, readyAfter: 4s, owner: node2}
  - {name: vm4, memory: 2GiB, priority: low, preferredOwners: node2, startAfter: vm3, readyAfter: 4s, owner: node2, state: off}
  - {name: vm5, memory: 3GiB, startAfter: vm1, owner: node1}
rules:
  - {name: rule0, type: separate, vms: [vm5, vm1, vm3], scope: rack}
timeline:
  - {at: 6.778029465s, reboot: {node: node3}}
  - {at: 23.754600126s, balance: {}}
  - {at: 26.86776747s, reboot: {node: node1}}
  - {at: 42.521850538s, reboot: {node: node1}}
  - {at: 58.163731092s, reboot: {node: node1}}
  - {at: 66.509748699s, balance: {}}
  - {at: 91.057422647s, reboot: {node: node1}}
repairAt: 181s
