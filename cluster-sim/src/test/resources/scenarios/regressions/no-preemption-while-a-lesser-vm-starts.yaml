# vm13 has a low priority, and is still starting when vm6 and vm9 need room. Its room makes that of vm12 needless.
name: no VM is shut down while a lesser one is starting
seed: 7910022
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB}
  - {name: node3, memory: 8GiB}
  - {name: node4, memory: 8GiB}
  - {name: node5, memory: 8GiB}
  - {name: node6, memory: 8GiB}
  - {name: node7, memory: 8GiB}
  - {name: node8, memory: 8GiB}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3s500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.preempt: true, placement.link: 1GiB, health.emptyOnFault: false, lease.pauseBefore: 1s}
vms:
  - {name: vm2, memory: 2GiB, priority: high, readyAfter: 2s, owner: node2}
  - {name: vm3, priority: high, readyAfter: 4s, owner: node3}
  - {name: vm5, memory: 2GiB, readyAfter: 3s, owner: node5}
  - {name: vm6, priority: high, readyAfter: 2s, owner: node6}
  - {name: vm8, memory: 1GiB, priority: high, readyAfter: 1s, owner: node8}
  - {name: vm9, memory: 3GiB, priority: high, readyAfter: 1s, owner: node7}
  - {name: vm10, memory: 2GiB, startAfter: vm2, readyAfter: 3s, owner: node8}
  - {name: vm11, memory: 2GiB, priority: high, readyAfter: 2s, owner: node2}
  - {name: vm12, memory: 3GiB, readyAfter: 3s, owner: node5}
  - {name: vm13, priority: low, readyAfter: 3s, owner: node4}
  - {name: vm14, memory: 1GiB, startAfter: vm3, readyAfter: 1s, owner: node8}
  - {name: vm15, readyAfter: 1s, owner: node1}
faultRates: {loss: 0.20907555093077304, doubling: 0.008490865670470471, delay: 0.016701893518872503, delayBy: 3.122433171s, lag: 0.3352850622692235, lagBy: 1.521387707s, refusal: 0.009033553936642935}
timeline:
  - {at: 8.194074215s, freezeBeforeWrite: {node: node1, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node2, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node3, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node4, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node5, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node6, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node7, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node8, for: 12.985475322s}}
  - {at: 20.056689498s, link: {from: node5, to: node2, up: false}}
  - {at: 23.615238048s, power: {node: node5, on: false}}
  - {at: 25.571515482s, coordinationLink: {node: node8, up: false}}
  - {at: 26.328107658s, power: {node: node5, on: true}}
  - {at: 48.358852157s, network: {node: node5, up: false}, process: {node: node4, action: kill}, wipeDisk: {node: node4}}
  - {at: 48.645343048s, process: {node: node4, action: restart}}
  - {at: 51.545398692s, blueScreen: {node: node4}}
  - {at: 59.526689474s, power: {node: node3, on: false}}
  - {at: 59.673822866s, power: {node: node2, on: false}}
  - {at: 60.009062351s, power: {node: node1, on: false}}
  - {at: 61.743842928s, forceQuorum: {}}
repairAt: 105s
