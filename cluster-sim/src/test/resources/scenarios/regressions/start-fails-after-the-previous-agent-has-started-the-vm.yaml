name: a VM is not given back for a failed start while the start of the previous agent may have succeeded
seed: 7834735
nodes:
  - {name: node1, memory: 6GiB}
  - {name: node2, memory: 6GiB}
  - {name: node3, memory: 6GiB}
  - {name: node4, memory: 6GiB}
  - {name: node5, memory: 6GiB}
  - {name: node6, memory: 6GiB}
  - {name: node7, memory: 6GiB}
  - {name: node8, memory: 6GiB}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s, placement.preempt: true}
vms:
  - {name: vm1, memory: 2GiB, readyAfter: 1s, owner: node1}
  - {name: vm2, priority: high, readyAfter: 3s, owner: node2}
  - {name: vm3, memory: 3GiB, priority: low, readyAfter: 2s, owner: node3}
  - {name: vm7, priority: high, readyAfter: 3s, owner: node7}
  - {name: vm8, priority: high, startAfter: vm1, readyAfter: 4s, owner: node8}
faultRates: {callFailure: 0.19521338310757144, callHang: 0.09007852304867829, hangFor: 9.513708773s}
timeline:
  - {at: 1s, fileServer: {keeps: 35s}}
  - {at: 25.167928826s, power: {node: node5, on: false}}
  - {at: 25.634210969s, power: {node: node1, on: false}}
  - {at: 25.86022098s, power: {node: node2, on: false}}
  - {at: 26.443016898s, power: {node: node8, on: false}}
  - {at: 26.852713822s, power: {node: node6, on: false}}
  - {at: 33.125795968s, forceQuorum: {}}
  - {at: 73.909207407s, process: {node: node1, action: restart}}
  - {at: 73.909207407s, process: {node: node3, action: restart}}
  - {at: 73.909207407s, process: {node: node4, action: restart}}
  - {at: 73.909207407s, process: {node: node6, action: restart}}
  - {at: 73.909207407s, process: {node: node8, action: restart}}
repairAt: 171s
