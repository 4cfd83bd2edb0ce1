name: a planned stop does not explain an earlier gap in the polls of a host
seed: 9130025
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4}
  - {name: node5}
  - {name: node6, fencing: device}
  - {name: node7}
  - {name: node8}
  - {name: node9, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm3, memory: 2GiB, owner: node4}
  - {name: vm4, memory: 1GiB, owner: node7}
  - {name: vm6, memory: 2GiB, owner: node4}
  - {name: vm7, memory: 2GiB, owner: node6}
  - {name: vm9, owner: node8}
  - {name: vm11, liveMigratable: false, owner: node2}
faultRates: {lag: 0.018614259513135833, lagBy: 1.81696457s, refusal: 0.1950926251472418}
timeline:
  - {at: 34.639781814s, freezeBeforeWrite: {node: node1, for: 4.513605387s}}
  - {at: 34.639781814s, freezeBeforeWrite: {node: node2, for: 4.513605387s}}
  - {at: 34.639781814s, freezeBeforeWrite: {node: node3, for: 4.513605387s}}
  - {at: 34.639781814s, freezeBeforeWrite: {node: node4, for: 4.513605387s}}
  - {at: 34.639781814s, freezeBeforeWrite: {node: node5, for: 4.513605387s}}
  - {at: 34.639781814s, freezeBeforeWrite: {node: node6, for: 4.513605387s}}
  - {at: 34.639781814s, freezeBeforeWrite: {node: node7, for: 4.513605387s}}
  - {at: 34.639781814s, freezeBeforeWrite: {node: node8, for: 4.513605387s}}
  - {at: 34.639781814s, freezeBeforeWrite: {node: node9, for: 4.513605387s}}
  - {at: 34.983366034s, migrate: {vm: vm4, to: node1, type: quick}}
  - {at: 59.264304597s, power: {node: node4, on: false}}
repairAt: 109s
