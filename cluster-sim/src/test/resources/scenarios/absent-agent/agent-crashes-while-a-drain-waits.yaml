# The node's state changes although its lease is renewed, so the coordinator must not skip that round.
name: agent crashes while a drain waits
seed: 8770305
nodes:
  - {name: node1, memory: 7GiB}
  - {name: node2, memory: 7GiB}
  - {name: node3, memory: 7GiB}
  - {name: node4, memory: 7GiB}
  - {name: node5, memory: 7GiB}
  - {name: node6, memory: 7GiB}
  - {name: node7, memory: 7GiB}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 12s250ms}
vms:
  - {name: vm1, memory: 3GiB, readyAfter: 3s, owner: node1}
  - {name: vm2, memory: 3GiB, priority: high, startAfter: vm1, readyAfter: 2s, owner: node2}
  - {name: vm3, memory: 2GiB, startAfter: vm1, owner: node3}
  - {name: vm4, memory: 3GiB, readyAfter: 1s, owner: node4}
  - {name: vm5, memory: 3GiB, priority: high, readyAfter: 4s, owner: node5}
  - {name: vm7, memory: 3GiB, readyAfter: 2s, owner: node7}
  - {name: vm8, memory: 2GiB, owner: node6}
  - {name: vm9, memory: 2GiB, priority: high, readyAfter: 2s, owner: node3}
  - {name: vm10, memory: 3GiB, liveMigratable: false, startAfter: vm7, readyAfter: 2s, owner: node1}
  - {name: vm11, memory: 3GiB, startAfter: vm7, readyAfter: 4s, owner: node2}
  - {name: vm12, memory: 3GiB, readyAfter: 2s, owner: node4}
  - {name: vm13, memory: 3GiB, priority: low, startAfter: vm11, readyAfter: 3s, owner: node5}
timeline:
  - {at: 15.737021097s, reboot: {node: node3}}
  - {at: 16.494344829s, reboot: {node: node5}}
  - {at: 24.096952191s, process: {node: node2, action: kill}}
repairAt: 127s
