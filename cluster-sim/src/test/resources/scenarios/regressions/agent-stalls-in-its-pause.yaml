name: an agent that stalled in a pause does not turn off the guest that its watchdog process has paused
seed: 8601571
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
  - {name: node5, fencing: device}
  - {name: node6, fencing: device}
  - {name: node7, fencing: device}
  - {name: node8}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 2GiB, owner: node5}
  - {name: vm2, memory: 2GiB, owner: node7}
  - {name: vm3, memory: 2GiB, owner: node3}
  - {name: vm4, memory: 3GiB, owner: node2}
  - {name: vm5, memory: 2GiB, owner: node2}
timeline:
  - {at: 6.426321909s, freezeBeforeCall: {node: node1, for: 5.970264584s}}
  - {at: 8.130152487s, freezeBeforeCall: {node: node7, for: 38.17392109s}}
  - {at: 9.57578887s, freezeBeforeCheck: {node: node8, for: 5.069679768s}}
  - {at: 11.396379386s, freezeBeforeCall: {node: node3, for: 22.055108354s}}
  - {at: 13.460751085s, power: {node: node4, on: false}}
  - {at: 14.002837989s, sleep: {node: node5, asleep: true}}
  - {at: 14.205240442s, loseGuard: {node: node5, hangs: true}}
  - {at: 14.855195716s, sleep: {node: node6, asleep: true}}
  - {at: 17.338484277s, sleep: {node: node7, asleep: true}}
  - {at: 18.252883381s, power: {node: node4, on: true}}
  - {at: 19.15809978s, sleep: {node: node7, asleep: true}}
  - {at: 20.675736s, loseGuard: {node: node6}}
  - {at: 21.022648333s, sleep: {node: node6, asleep: true}}
  - {at: 21.092975136s, loseGuard: {node: node7}}
  - {at: 22.479802128s, sleep: {node: node7, asleep: false}}
  - {at: 23.056965002s, freezeBeforeCall: {node: node4, for: 6.671128916s}}
  - {at: 23.138146417s, loseGuard: {node: node2}}
  - {at: 26.394363559s, sleep: {node: node6, asleep: false}}
  - {at: 26.946485387s, power: {node: node8, on: false}}
  - {at: 29.093471445s, power: {node: node1, on: false}}
  - {at: 29.354379117s, power: {node: node8, on: true}}
  - {at: 30.31593062s, loseGuard: {node: node8}}
  - {at: 31.211943398s, power: {node: node5, on: false}}
  - {at: 32.37885499s, power: {node: node4, on: false}}
  - {at: 32.711495008s, power: {node: node1, on: true}}
  - {at: 32.743442017s, power: {node: node1, on: false}}
  - {at: 36.998389892s, freezeBeforeCheck: {node: node4, for: 35.377575184s}}
  - {at: 38.449901797s, power: {node: node1, on: true}}
  - {at: 40.262890671s, power: {node: node4, on: false}}
  - {at: 40.482546104s, sleep: {node: node7, asleep: false}}
  - {at: 41.762301893s, loseGuard: {node: node6, hangs: true}}
  - {at: 41.950466518s, loseGuard: {node: node7}}
  - {at: 42.138608791s, loseGuard: {node: node4}}
  - {at: 43.294031194s, power: {node: node4, on: false}}
  - {at: 43.9277522s, power: {node: node4, on: true}}
  - {at: 44.107003807s, power: {node: node4, on: true}}
  - {at: 44.617521815s, freezeBeforeCheck: {node: node8, for: 2.756115424s}}
  - {at: 45.207726913s, freezeBeforeCheck: {node: node2, for: 21.034359206s}}
  - {at: 45.767088775s, loseGuard: {node: node2}}
  - {at: 46.894720371s, power: {node: node4, on: true}}
  - {at: 51.002902812s, sleep: {node: node5, asleep: false}}
  - {at: 51.556998085s, sleep: {node: node6, asleep: false}}
  - {at: 62.387152508s, power: {node: node5, on: true}}
repairAt: 104s
