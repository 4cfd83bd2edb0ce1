name: a VM with a new pass-through disk is no longer called safe after a minute
seed: 7830045
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
  - {name: node9}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm1, memory: 1GiB, owner: node7}
  - {name: vm2, memory: 2GiB, owner: node4}
  - {name: vm3, memory: 2GiB, owner: node8}
  - {name: vm4, liveMigratable: false, care: moved, owner: node6}
  - {name: vm6, memory: 3GiB, owner: node8}
  - {name: vm7, memory: 2GiB, care: moved, owner: node2}
faultRates: {callFailure: 0.05026575064034018, callHang: 0.04717665747895983, hangFor: 8.056335293s, lag: 0.15271241311491185, lagBy: 1.330892618s, refusal: 0.04381410251009175}
faults:
  - {vm: vm1, startFails: 3}
  - {vm: vm2, startFails: 4, onlyOn: [node1]}
  - {vm: vm4, migrateFails: 1}
  - {vm: vm6, startFails: 3}
  - {vm: vm7, stopFails: 4, onlyOn: [node5]}
timeline:
  - {at: 60.331286894s, backup: {vm: vm4, for: 28.212893604s, saves: true}}
  - {at: 60.487390463s, set: {vm: vm7, care: protected}}
  - {at: 111.947207275s, byHand: {vm: vm6, action: save}}
  - {at: 128.797649892s, power: {node: node8, on: false}}
  - {at: 131.430991897s, power: {node: node8, on: true}}
  - {at: 146.243555046s, passThrough: {vm: vm7, attached: true}}
repairAt: 159s
