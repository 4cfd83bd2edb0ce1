# node3 has renewed its long lease with node4 and node5, which restart. The others last heard it a minute ago.
name: a host is not powered off for silence that only some voters have seen
seed: 7910391
nodes:
  - {name: node1}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4}
  - {name: node5, fencing: device}
  - {name: node6}
  - {name: node7}
  - {name: node8, fencing: device}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
featureLevel: 8
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, failover.closeHandles: true, health.emptyOnFault: true, lease.pauseBefore: 1s}
vms:
  - {name: vm1, owner: node8}
  - {name: vm2, memory: 3GiB, liveMigratable: false, owner: node7}
  - {name: vm3, owner: node6}
  - {name: vm4, memory: 3GiB, owner: node5}
  - {name: vm5, owner: node8}
  - {name: vm6, owner: node5}
  - {name: vm7, memory: 2GiB, owner: node3}
faultRates: {loss: 0.20090792664315735, doubling: 0.08008468370867655, delay: 0.0764520085030343, delayBy: 3.783089608s, callFailure: 0.10310400213606999, callHang: 0.04861742756749102, hangFor: 4.683135563s}
faults:
  - {vm: vm3, startFails: 1, onlyOn: [node4]}
  - {vm: vm6, stopFails: 1, onlyOn: [node6]}
timeline:
  - {at: 40.446466424s, link: {from: node4, to: node8, up: false}}
  - {at: 41.994067286s, link: {from: node4, to: node8, up: true}}
  - {at: 93.341021002s, config: {lease.duration: 42s}}
  - {at: 93.341021002s, link: {from: node3, to: node1, up: false}}
  - {at: 93.341021002s, link: {from: node3, to: node2, up: false}}
  - {at: 121.629922998s, freezeBeforeCheck: {node: node7, for: 8.098868168s}}
  - {at: 126.046404009s, reboot: {node: node4}}
  - {at: 132.686900147s, coordinationLink: {node: node3, up: false}}
  - {at: 135.462753947s, coordinationLink: {node: node3, up: true}}
  - {at: 138.271828628s, coordinationLink: {node: node3, up: false}}
  - {at: 138.449362723s, config: {lease.duration: 3s500ms}}
  - {at: 139.942488172s, network: {node: node3, up: false}, process: {node: node5, action: kill}, wipeDisk: {node: node5}}
  - {at: 140.905931439s, process: {node: node5, action: restart}}
  - {at: 163.110097678s, heal: {}, network: {node: node3, up: true}, coordinationLink: {node: node3, up: true}}
repairAt: 167s
