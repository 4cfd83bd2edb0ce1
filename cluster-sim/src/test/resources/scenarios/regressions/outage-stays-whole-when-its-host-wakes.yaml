# vm1 runs for a moment when node1 wakes up, in the middle of its outage. The log of node1 comes much later.
name: an outage stays whole when its host wakes up for a moment
seed: 7851156
nodes:
  - {name: node1, memory: 9GiB, fencing: device}
  - {name: node2, memory: 9GiB, fencing: device}
  - {name: node3, memory: 9GiB, fencing: device}
  - {name: node4, memory: 9GiB, fencing: device}
  - {name: node5, memory: 9GiB, fencing: device}
  - {name: node6, memory: 9GiB, fencing: device}
  - {name: node7, memory: 9GiB}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3s500ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.preempt: true, placement.link: 1GiB, health.emptyOnFault: false, lease.pauseBefore: 1s}
vms:
  - {name: vm1, memory: 3GiB, priority: low, readyAfter: 2s, owner: node1}
  - {name: vm2, memory: 3GiB, liveMigratable: false, readyAfter: 3s, owner: node2}
  - {name: vm3, memory: 3GiB, priority: low, readyAfter: 1s, owner: node3, state: off}
  - {name: vm4, memory: 3GiB, priority: low, readyAfter: 3s, owner: node4}
  - {name: vm5, priority: high, readyAfter: 1s, owner: node5}
  - {name: vm6, memory: 2GiB, priority: low, readyAfter: 3s, owner: node6}
  - {name: vm7, readyAfter: 3s, owner: node7, state: off}
  - {name: vm8, memory: 2GiB, priority: high, readyAfter: 2s, owner: node6}
  - {name: vm9, memory: 2GiB, priority: low, readyAfter: 1s, owner: node1}
  - {name: vm10, memory: 1GiB, priority: low, liveMigratable: false, readyAfter: 4s, owner: node2}
  - {name: vm11, memory: 2GiB, startAfter: vm5, readyAfter: 1s, owner: node3}
  - {name: vm12, memory: 2GiB, priority: low, readyAfter: 2s, owner: node4, state: off}
  - {name: vm13, memory: 1GiB, priority: low, readyAfter: 1s, owner: node2}
  - {name: vm14, memory: 3GiB, readyAfter: 3s, owner: node5}
  - {name: vm15, priority: low, liveMigratable: false, startAfter: vm14, readyAfter: 3s, owner: node6, state: off}
  - {name: vm16, memory: 2GiB, startAfter: vm13, readyAfter: 1s, owner: node7}
timeline:
  - {at: 19.485655029s, coordinationLink: {node: node2, up: false}}
  - {at: 22.589483281s, sleep: {node: node1, asleep: true}}
  - {at: 22.620227624s, stop: {vm: vm10, off: true}}
  - {at: 23.568655147s, sleep: {node: node3, asleep: true}}
  - {at: 24.87953915s, coordinationLink: {node: node2, up: true}}
  - {at: 26.568974041s, coordinationLink: {node: node4, up: false}}
  - {at: 28.675293518s, sleep: {node: node3, asleep: false}}
  - {at: 30.94825663s, sleep: {node: node5, asleep: true}}
  - {at: 32.318817504s, power: {node: node3, on: false}}
  - {at: 32.660661351s, coordinationLink: {node: node5, up: false}}
  - {at: 33.489876093s, sleep: {node: node1, asleep: false}}
  - {at: 34.231421535s, sleep: {node: node1, asleep: true}}
  - {at: 35.118955647s, process: {node: node3, action: freeze}}
  - {at: 36.081195853s, sleep: {node: node5, asleep: false}}
  - {at: 36.210257539s, coordinationLink: {node: node5, up: true}}
  - {at: 36.857996729s, power: {node: node3, on: true}}
  - {at: 39.07329707s, coordinationLink: {node: node4, up: true}}
  - {at: 39.45997614s, hangNextCall: {node: node4, for: 1.947475379s}}
  - {at: 42.212783219s, hangNextCall: {node: node6, for: 4.882465572s}}
  - {at: 42.899458809s, sleep: {node: node2, asleep: true}}
  - {at: 44.911154473s, stop: {vm: vm7, off: true}}
  - {at: 46.932329059s, sleep: {node: node2, asleep: false}}
  - {at: 47.979102496s, coordinationLink: {node: node1, up: false}}
  - {at: 50.126201259s, coordinationLink: {node: node1, up: true}}
  - {at: 51.19407926s, coordinationLink: {node: node4, up: false}}
  - {at: 52.713958921s, process: {node: node3, action: thaw}}
  - {at: 52.743735667s, coordinationLink: {node: node2, up: false}}
  - {at: 52.775757357s, power: {node: node2, on: false}}
  - {at: 54.072621514s, coordinationLink: {node: node4, up: true}}
  - {at: 54.674025085s, power: {node: node2, on: true}}
  - {at: 56.115376063s, process: {node: node7, action: freeze}}
  - {at: 56.525862863s, coordinationLink: {node: node2, up: true}}
  - {at: 56.928618717s, process: {node: node7, action: thaw}}
  - {at: 59.780940912s, sleep: {node: node1, asleep: true}}
  - {at: 60.096770937s, start: {vm: vm10}}
  - {at: 62.778800462s, sleep: {node: node1, asleep: false}}
repairAt: 67s
