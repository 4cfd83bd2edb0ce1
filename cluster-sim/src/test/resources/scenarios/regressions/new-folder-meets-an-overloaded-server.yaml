# An agent with a new folder needs the records to resume the lease, and ZooKeeper refuses two reads.
name: new folder meets an overloaded server
seed: 802485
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
replaceServersAfter: 9s
featureLevel: 1
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 3GiB, owner: node9}
  - {name: vm2, owner: node9}
  - {name: vm3, owner: node3}
  - {name: vm4, memory: 2GiB, owner: node8}
  - {name: vm5, memory: 3GiB, owner: node7, state: off}
  - {name: vm6, memory: 3GiB, owner: node2}
  - {name: vm7, memory: 2GiB, owner: node7}
  - {name: vm8, memory: 1GiB, liveMigratable: false, owner: node1}
  - {name: vm9, memory: 1GiB, liveMigratable: false, owner: node7}
  - {name: vm10, liveMigratable: false, owner: node4}
  - {name: vm11, memory: 3GiB, owner: node7}
  - {name: vm12, memory: 3GiB, owner: node9}
  - {name: vm13, owner: node2}
  - {name: vm14, owner: node9}
faultRates: {loss: 0.08832877614087972, doubling: 0.04821408146887266, delay: 0.15157101933715633, delayBy: 0.372233085s, callFailure: 0.16120722300120294, callHang: 0.06014111132732071, hangFor: 14.93302819s, lag: 0.48374194070074505, lagBy: 3.345726377s, refusal: 0.06251276120267434}
timeline:
  - {at: 7.883110172s, process: {node: node1, action: restart}}
  - {at: 7.883110172s, process: {node: node4, action: restart}}
  - {at: 7.91517746s, coordinationLink: {node: node8, up: false}, network: {node: node8, up: false}}
  - {at: 10.900090265s, process: {node: node3, action: restart}}
  - {at: 10.900090265s, process: {node: node4, action: restart}}
  - {at: 10.900090265s, process: {node: node5, action: restart}}
  - {at: 10.900090265s, process: {node: node8, action: restart}}
  - {at: 10.900090265s, process: {node: node9, action: restart}}
  - {at: 11.868518648s, coordinationLink: {node: node8, up: false}}
  - {at: 12.050343147s, reboot: {node: node3}}
  - {at: 12.620591466s, network: {node: node8, up: true}}
  - {at: 17.744460918s, power: {node: node5, on: false}}
  - {at: 20.415034686s, power: {node: node5, on: true}}
  - {at: 21.134900437s, coordinationLink: {node: node8, up: true}}
  - {at: 23.42310895s, coordination: {up: false}}
  - {at: 38.719806429s, slowToStop: {node: node6, pause: 1.405255612s, turnOff: 0.544422487s}}
  - {at: 39.238896516s, storage: {node: node7, up: false}}
  - {at: 44.339034264s, slowToStop: {node: node9, pause: 0.843411514s, turnOff: 1.871516368s}}
  - {at: 50.376377615s, storage: {node: node7, up: true}}
  - {at: 55.814897324s, coordinationLink: {node: node8, up: true}}
  - {at: 63.343851879s, coordination: {up: true}}
  - {at: 63.813268662s, coordinationLink: {node: node7, up: false}}
  - {at: 73.718817679s, coordinationLink: {node: node7, up: true}}
  - {at: 96.412929535s, certificate: {node: node6, valid: false}}
  - {at: 97.445986952s, storage: {node: node2, up: false}}
  - {at: 100.863339034s, process: {node: node1, action: kill}, wipeDisk: {node: node1}}
  - {at: 101.536206725s, process: {node: node1, action: restart}}
  - {at: 102.302368945s, storage: {node: node2, up: true}}
  - {at: 112.239832215s, certificate: {node: node6, valid: true}}
  - {at: 127.58391068s, process: {node: node8, action: restart}}
  - {at: 138.367099981s, reboot: {node: node2}}
  - {at: 138.435769765s, migrate: {vm: vm7, to: node7}}
  - {at: 139.373844523s, cancel: {vm: vm7}}
  - {at: 140.522531105s, power: {node: node8, on: false}}
  - {at: 142.75597232s, confirmDead: {node: node8}}
  - {at: 160.227920359s, leaderChange: {}}
  - {at: 162.089132512s, crash: {vm: vm7}}
  - {at: 166.756266046s, slowToStop: {node: node6, pause: 1.82795055s, turnOff: 0.423302212s}}
  - {at: 173.283447457s, leaderChange: {}}
  - {at: 180.522531105s, power: {node: node8, on: true}}
  - {at: 190.797762452s, fence: {node: node3}}
  - {at: 207.76484143s, slowToStop: {node: node3, pause: 1.43950546s, turnOff: 0.268131168s}}
  - {at: 220.346274256s, coordination: {up: false}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node1, for: 11.211547511s}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node2, for: 11.211547511s}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node3, for: 11.211547511s}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node4, for: 11.211547511s}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node5, for: 11.211547511s}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node6, for: 11.211547511s}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node7, for: 11.211547511s}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node8, for: 11.211547511s}}
  - {at: 220.65743381s, freezeBeforeWrite: {node: node9, for: 11.211547511s}}
  - {at: 221.215122435s, coordination: {up: true}}
  - {at: 221.484105784s, migrate: {vm: vm3, to: node8, type: quick}}
repairAt: 245s
