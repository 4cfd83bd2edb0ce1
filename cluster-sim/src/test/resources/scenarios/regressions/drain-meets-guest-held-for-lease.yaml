# node4 has its lease back, but a hanging call keeps it from resuming vm5 while it is drained.
name: a drain does not save a guest that was paused for the lease
seed: 7925300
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
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 3s500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: false, lease.pauseBefore: 1s}
vms:
  - {name: vm1, memory: 2GiB, owner: node4, state: off}
  - {name: vm2, owner: node7}
  - {name: vm3, memory: 1GiB, owner: node9}
  - {name: vm4, memory: 3GiB, owner: node2}
  - {name: vm5, memory: 3GiB, owner: node4}
  - {name: vm6, memory: 1GiB, owner: node4, state: off}
  - {name: vm7, memory: 2GiB, owner: node5}
  - {name: vm8, memory: 2GiB, owner: node3}
  - {name: vm9, memory: 2GiB, owner: node7}
  - {name: vm10, memory: 3GiB, owner: node5}
  - {name: vm11, memory: 3GiB, owner: node1}
  - {name: vm12, memory: 3GiB, owner: node6}
faultRates: {loss: 0.06359976342462728, doubling: 0.03611027211813347, delay: 0.18410172059310803, delayBy: 2.795078482s, callFailure: 0.09417573893391017, callHang: 0.053440666952240215, hangFor: 22.449501304s}
timeline:
  - {at: 5.289245091s, dataFolder: {node: node5, state: failed}}
  - {at: 7.430086789s, process: {node: node5, action: kill}}
  - {at: 11.418611685s, process: {node: node5, action: restart}}
  - {at: 11.898153472s, coordinationLink: {node: node9, up: false}, network: {node: node9, up: false}}
  - {at: 11.954097546s, sleep: {node: node1, asleep: true}}
  - {at: 13.12780096s, partition: {groups: [[node1, node4, node6, node7], [node2, node3, node5, node8, node9]]}}
  - {at: 14.18206856s, stop: {vm: vm2}}
  - {at: 14.206188808s, process: {node: node1, action: restart}}
  - {at: 14.206188808s, process: {node: node3, action: restart}}
  - {at: 14.206188808s, process: {node: node4, action: restart}}
  - {at: 14.206188808s, process: {node: node5, action: restart}}
  - {at: 14.206188808s, process: {node: node8, action: restart}}
  - {at: 14.206188808s, process: {node: node9, action: restart}}
  - {at: 15.075937193s, hangNextCall: {node: node3, for: 25.931422807s}}
  - {at: 15.713631299s, network: {node: node9, up: true}}
  - {at: 16.661638422s, sleep: {node: node9, asleep: true}}
  - {at: 17.317849966s, sleep: {node: node1, asleep: false}}
  - {at: 19.255519838s, loseGuard: {node: node4, hangs: true}}
  - {at: 20.645358206s, disarm: {reason: a test}}
  - {at: 24.079101841s, certificate: {node: node8, valid: false}}
  - {at: 24.867693984s, impostor: {node: node1, answers: false}}
  - {at: 24.867693984s, impostor: {node: node2, answers: true}}
  - {at: 24.867693984s, impostor: {node: node3, answers: true}}
  - {at: 24.867693984s, impostor: {node: node4, answers: true}}
  - {at: 24.867693984s, impostor: {node: node5, answers: true}}
  - {at: 24.867693984s, impostor: {node: node6, answers: true}}
  - {at: 24.867693984s, impostor: {node: node7, answers: true}}
  - {at: 24.867693984s, impostor: {node: node8, answers: true}}
  - {at: 24.867693984s, impostor: {node: node9, answers: true}}
  - {at: 25.100163397s, stop: {vm: vm4}}
  - {at: 25.302943424s, coordinationLink: {node: node9, up: true}}
  - {at: 25.760005988s, arm: {}}
  - {at: 27.839332644s, certificate: {node: node8, valid: true}}
  - {at: 32.255702201s, device: {node: node2, mood: silent}}
  - {at: 32.255702201s, blueScreen: {node: node2}}
  - {at: 36.39806228s, device: {node: node2, mood: well}}
  - {at: 36.90404818s, storage: {node: node8, up: false}}
  - {at: 38.796964471s, drain: {node: node4, force: true}}
  - {at: 39.614315005s, power: {node: node7, on: false}}
  - {at: 39.710715893s, resume: {node: node4, failback: immediate}}
  - {at: 40.992321145s, sleep: {node: node9, asleep: false}}
  - {at: 41.02196832s, vote: {node: node7, voter: false}}
  - {at: 42.425663242s, storage: {node: node8, up: true}}
  - {at: 42.70298722s, dataFolder: {node: node4, state: failed}}
  - {at: 45.154420295s, loseGuard: {node: node9, hangs: true}}
  - {at: 45.230844899s, dataFolder: {node: node5, state: well}}
  - {at: 46.907144352s, start: {vm: vm2}}
  - {at: 47.892770117s, removeNode: {node: node7}}
  - {at: 48.689011767s, dataFolder: {node: node4, state: well}}
  - {at: 49.85479543s, heal: {}}
  - {at: 50.674270129s, start: {vm: vm4}}
  - {at: 50.860598183s, coordinationLink: {node: node8, up: false}}
  - {at: 51.140797385s, removeNode: {node: node7}}
  - {at: 52.941395553s, coordinationLink: {node: node8, up: true}}
  - {at: 56.332890791s, removeNode: {node: node7}}
  - {at: 62.050236306s, power: {node: node7, on: true}}
repairAt: 97s
