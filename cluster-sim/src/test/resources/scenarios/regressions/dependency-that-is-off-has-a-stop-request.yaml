# The drain asks vm11 to shut down although its host has booted meanwhile. vm13 must still wait for it.
name: a dependency that is off has a stop request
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
  - {name: vm6, memory: 1GiB, priority: high, readyAfter: 2s, owner: node6}
  - {name: vm7, memory: 3GiB, readyAfter: 2s, owner: node7}
  - {name: vm9, memory: 2GiB, priority: high, readyAfter: 2s, owner: node3}
  - {name: vm10, memory: 3GiB, liveMigratable: false, startAfter: vm7, readyAfter: 2s, owner: node1}
  - {name: vm11, memory: 3GiB, startAfter: vm7, readyAfter: 4s, owner: node2}
  - {name: vm12, memory: 3GiB, readyAfter: 2s, owner: node4}
  - {name: vm13, memory: 3GiB, priority: low, startAfter: vm11, readyAfter: 3s, owner: node5}
timeline:
  - {at: 6.475063997s, process: {node: node5, action: restart}}
  - {at: 7.721592904s, process: {node: node5, action: restart}}
  - {at: 15.737021097s, reboot: {node: node3}}
  - {at: 15.981086315s, power: {node: node7, on: false}}
  - {at: 16.494344829s, reboot: {node: node5}}
  - {at: 17.947717266s, power: {node: node1, on: false}}
  - {at: 22.683861147s, power: {node: node1, on: true}}
  - {at: 32.901349896s, process: {node: node6, action: restart}}
  - {at: 37.178021172s, process: {node: node2, action: restart}}
  - {at: 40.942044788s, power: {node: node3, on: false}}
  - {at: 43.845983185s, power: {node: node3, on: true}}
  - {at: 44.562756607s, power: {node: node5, on: false}}
  - {at: 51.082789809s, reboot: {node: node2}}
  - {at: 54.060481157s, power: {node: node2, on: false}}
  - {at: 57.902196939s, power: {node: node2, on: true}}
repairAt: 127s
