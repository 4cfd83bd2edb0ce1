# At the oldest level, vm6 waits for the handles of node6. That is no reason to power node3 off.
name: the lock of one host spares another
seed: 7500956
nodes:
  - {name: node1, memory: 7GiB, fencing: device}
  - {name: node2, memory: 7GiB, fencing: device}
  - {name: node3, memory: 7GiB, fencing: device}
  - {name: node4, memory: 7GiB, fencing: device}
  - {name: node5, memory: 7GiB, fencing: device}
  - {name: node6, memory: 7GiB, fencing: device}
  - {name: node7, memory: 7GiB, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, readyAfter: 3s, owner: node1}
  - {name: vm2, memory: 3GiB, readyAfter: 2s, owner: node2}
  - {name: vm3, memory: 3GiB, readyAfter: 1s, owner: node3}
  - {name: vm4, memory: 3GiB, priority: high, startAfter: vm3, readyAfter: 3s, owner: node4}
  - {name: vm5, priority: high, liveMigratable: false, owner: node5}
  - {name: vm6, readyAfter: 1s, owner: node6}
  - {name: vm7, priority: low, owner: node7, state: off}
  - {name: vm8, priority: low, liveMigratable: false, startAfter: vm6, readyAfter: 2s, owner: node1}
  - {name: vm9, memory: 2GiB, owner: node2}
  - {name: vm10, memory: 3GiB, priority: low, owner: node3}
timeline:
  - {at: 1s, fileServer: {keeps: 53s}}
  - {at: 6.09837384s, loseGuard: {node: node2, hangs: true}}
  - {at: 10.538179515s, hangNextCall: {node: node5, for: 5.041929795s}}
  - {at: 25.812646486s, loseGuard: {node: node2}}
  - {at: 31.806792129s, loseGuard: {node: node3, hangs: true}}
  - {at: 38.183301319s, migrate: {vm: vm8, to: node4, type: live}}
  - {at: 57.9783094s, migrate: {vm: vm7, to: node7, type: restart}}
  - {at: 66.603816736s, sleep: {node: node4, asleep: true}}
  - {at: 78.096177026s, loseGuard: {node: node2, hangs: true}}
  - {at: 89.81829719s, network: {node: node6, up: false}}
  - {at: 93.479522092s, stop: {vm: vm4}}
  - {at: 100.072169568s, network: {node: node6, up: true}}
  - {at: 100.589305311s, sleep: {node: node4, asleep: false}}
  - {at: 109.029859598s, sleep: {node: node3, asleep: true}}
  - {at: 112.697894453s, migrate: {vm: vm10, to: node4, type: restart}}
  - {at: 129.639489524s, freezeBeforeCall: {node: node1, for: 4.488600215s}}
  - {at: 133.939513225s, start: {vm: vm4}}
  - {at: 137.387196019s, sleep: {node: node3, asleep: false}}
  - {at: 159.199400372s, freezeBeforeCheck: {node: node7, for: 22.4050676s}}
repairAt: 213s
