# vm10 stops on node1, and fails to start on node5. The log of node1 must be read then, and not only after a later failure.
name: an outage keeps its host if the first start elsewhere has failed
seed: 7872080
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB}
  - {name: node3, memory: 8GiB}
  - {name: node4, memory: 8GiB}
  - {name: node5, memory: 8GiB}
  - {name: node6, memory: 8GiB}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: true
vms:
  - {name: vm1, memory: 3GiB, priority: high, readyAfter: 3s, owner: node1}
  - {name: vm2, memory: 1GiB, readyAfter: 4s, owner: node2}
  - {name: vm3, memory: 3GiB, startAfter: vm2, owner: node3}
  - {name: vm4, memory: 2GiB, priority: low, readyAfter: 4s, owner: node4}
  - {name: vm5, priority: low, readyAfter: 1s, owner: node5}
  - {name: vm6, memory: 1GiB, owner: node6}
  - {name: vm7, memory: 3GiB, priority: high, startAfter: vm3, readyAfter: 4s, owner: node2}
  - {name: vm8, owner: node6}
  - {name: vm9, memory: 1GiB, readyAfter: 2s, owner: node4}
  - {name: vm10, memory: 2GiB, startAfter: vm6, readyAfter: 1s, owner: node1}
  - {name: vm11, memory: 1GiB, priority: low, readyAfter: 2s, owner: node3}
  - {name: vm12, priority: low, readyAfter: 1s, owner: node4}
faultRates: {loss: 0.01615644129479607, doubling: 0.016486194025740253, delay: 0.008652944854203782, delayBy: 0.18064834s, callFailure: 0.17242670539005106, callHang: 0.01848302390768759, hangFor: 12.686696667s, lag: 0.2738446131582382, lagBy: 3.484897611s, refusal: 0.05971083147255836}
faults:
  - {vm: vm1, startFails: 3}
  - {vm: vm8, startFails: 1}
  - {vm: vm10, migrateFails: 3}
timeline:
  - {at: 6.049489123s, freezeBeforeWrite: {node: node1, for: 6.733893206s}}
  - {at: 6.049489123s, freezeBeforeWrite: {node: node2, for: 6.733893206s}}
  - {at: 6.049489123s, freezeBeforeWrite: {node: node3, for: 6.733893206s}}
  - {at: 6.049489123s, freezeBeforeWrite: {node: node4, for: 6.733893206s}}
  - {at: 6.049489123s, freezeBeforeWrite: {node: node5, for: 6.733893206s}}
  - {at: 6.049489123s, freezeBeforeWrite: {node: node6, for: 6.733893206s}}
  - {at: 6.829821828s, migrate: {vm: vm10, type: restart}}
  - {at: 17.594483139s, vote: {node: node4, voter: false}}
  - {at: 74.754305115s, drain: {node: node4}}
  - {at: 77.933626991s, loseGuard: {node: node6, hangs: true}}
  - {at: 83.066033128s, hangNextCall: {node: node5, for: 38.554434799s}}
  - {at: 96.748188053s, power: {node: node4, on: false}}
  - {at: 96.748188053s, power: {node: node5, on: false}}
  - {at: 96.748188053s, power: {node: node6, on: false}}
  - {at: 99.28323059s, migrate: {vm: vm10, to: node2, type: quick}}
  - {at: 100.089238027s, cancel: {vm: vm10}}
  - {at: 101.024904519s, power: {node: node4, on: true}}
  - {at: 101.024904519s, power: {node: node5, on: true}}
  - {at: 101.024904519s, power: {node: node6, on: true}}
  - {at: 107.654005922s, resume: {node: node4}}
repairAt: 137s
