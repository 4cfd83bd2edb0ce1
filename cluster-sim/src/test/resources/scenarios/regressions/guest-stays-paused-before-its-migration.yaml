# Leases come and go, so the source can neither send nor resume its guest. The status has to report that.
name: guest-stays-paused-before-its-migration
seed: 8510183
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, failover.strictFencing: true}
vms:
  - {name: vm1, memory: 3GiB, owner: node7}
  - {name: vm2, memory: 1GiB, owner: node4}
  - {name: vm3, memory: 3GiB, owner: node3}
  - {name: vm4, memory: 3GiB, owner: node6}
  - {name: vm5, memory: 2GiB, owner: node1}
  - {name: vm6, owner: node8}
  - {name: vm7, memory: 1GiB, owner: node3}
  - {name: vm8, owner: node8, state: off}
  - {name: vm9, owner: node7}
  - {name: vm10, memory: 2GiB, owner: node2, state: off}
faultRates: {loss: 0.19680514993078532, doubling: 0.07955514937965263, delay: 0.18279803687388763, delayBy: 3.815281777s, callFailure: 0.1876643210139679, callHang: 0.008880935534681089, hangFor: 20.991533724s}
faults:
  - {vm: vm1, migrateFails: 4}
  - {vm: vm2, startFails: 3}
  - {vm: vm6, startFails: 4}
  - {vm: vm7, startFails: 3}
  - {vm: vm10, migrateFails: 3}
timeline:
  - {at: 7.924624885s, drain: {node: node7}}
  - {at: 12.06872341s, resume: {node: node7, failback: immediate}}
  - {at: 13.920354242s, dataFolder: {node: node7, state: frozen}}
  - {at: 14.033660092s, process: {node: node7, action: kill}}
  - {at: 18.574517844s, process: {node: node7, action: restart}}
  - {at: 20.930987391s, partition: {groups: [[node1, node3, node4, node5, node6], [node2, node7, node8]]}}
  - {at: 23.54116032s, heal: {}}
  - {at: 41.62409482s, renewals: {node: node3, up: false}}
  - {at: 41.97671615s, dataFolder: {node: node7, state: well}}
  - {at: 44.831786043s, stop: {vm: vm1, off: true}}
  - {at: 45.343497488s, renewals: {node: node3, up: true}}
  - {at: 54.623806524s, otherMoves: {node: node8, for: 64.126576767s}}
  - {at: 54.927743326s, otherMoves: {node: node3, for: 48.448787187s}}
  - {at: 64.741313519s, start: {vm: vm1}}
  - {at: 71.544680056s, otherMoves: {node: node6, for: 54.37846496s}}
  - {at: 98.540980783s, shutdown: {node: node1}}
  - {at: 99.137118857s, vote: {node: node1, voter: false}}
  - {at: 105.964328873s, slowToStop: {node: node4, pause: 2.432723593s, turnOff: 2.813355389s}}
  - {at: 111.367040238s, power: {node: node5, on: false}}
  - {at: 112.457314667s, confirmDead: {node: node5}}
  - {at: 112.467462799s, removeNode: {node: node1}}
  - {at: 118.485702367s, removeNode: {node: node1}}
  - {at: 123.438906889s, removeNode: {node: node1}}
  - {at: 129.090831493s, power: {node: node1, on: true}}
  - {at: 146.789755751s, sleep: {node: node8, asleep: true}}
  - {at: 151.367040238s, power: {node: node5, on: true}}
  - {at: 152.017410654s, sleep: {node: node8, asleep: false}}
repairAt: 188s
