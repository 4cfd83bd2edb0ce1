# Somebody saves vm1, and then gives it a pass-through disk. The status must still say that it does not run.
name: unprotected vm is also saved
seed: 612488
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, care: watched, owner: node2}
timeline:
  - {at: 9.514947275s, drain: {node: node2, force: true}}
  - {at: 16.010107819s, migrate: {vm: vm2, to: node2, type: restart}}
  - {at: 24.228651695s, disarm: {reason: a test}}
  - {at: 24.692334242s, resume: {node: node2}}
  - {at: 27.338178956s, arm: {}}
  - {at: 27.858187325s, slowToStop: {node: node4, pause: 1.741013857s, turnOff: 2.17649257s}}
  - {at: 34.439852741s, expireSession: {node: node3}}
  - {at: 34.794741298s, byHand: {vm: vm1, action: pause}}
  - {at: 35.503532841s, server: {number: 5, up: false}}
  - {at: 35.666406892s, power: {node: node3, on: false}}
  - {at: 35.666406892s, power: {node: node4, on: false}}
  - {at: 38.025750165s, link: {from: node2, to: node1, up: false}}
  - {at: 39.318295862s, byHand: {vm: vm1, action: start}}
  - {at: 41.055711195s, power: {node: node3, on: true}}
  - {at: 41.055711195s, power: {node: node4, on: true}}
  - {at: 41.683281373s, link: {from: node2, to: node1, up: true}}
  - {at: 43.240473453s, crash: {vm: vm1}}
  - {at: 46.350840363s, backup: {vm: vm2, for: 1.018366795s, saves: true}}
  - {at: 47.437818125s, passThrough: {vm: vm2, attached: true}}
  - {at: 48.073445351s, set: {vm: vm2, care: protected}}
  - {at: 48.851930163s, partition: {groups: [[node1, node4], [node2, node3]]}}
  - {at: 50.946260225s, passThrough: {vm: vm2, attached: false}}
  - {at: 52.059400439s, moveByHand: {vm: vm1, to: node1}}
  - {at: 52.256519815s, link: {from: node1, to: node2, up: false}}
  - {at: 52.510448774s, link: {from: node1, to: node2, up: true}}
  - {at: 52.654400943s, heal: {}}
  - {at: 56.938046314s, reboot: {node: node1}}
  - {at: 58.788978341s, guestShutdown: {vm: vm2}}
  - {at: 62.000372771s, byHand: {vm: vm1, action: save}}
  - {at: 65.728678348s, backup: {vm: vm1, for: 5.301676858s}}
  - {at: 67.192539514s, byHand: {vm: vm1, action: start}}
  - {at: 67.57956875s, migrate: {vm: vm2, to: node2}}
  - {at: 70.317201514s, moveByHand: {vm: vm2, to: node4}}
  - {at: 70.530370198s, server: {number: 5, up: true}}
  - {at: 70.684331767s, network: {node: node3, up: false}}
  - {at: 72.428667718s, leaderChange: {}}
  - {at: 73.982811084s, disarm: {reason: a test}}
  - {at: 74.73149674s, arm: {}}
  - {at: 75.160645458s, network: {node: node3, up: true}}
  - {at: 75.579685286s, passThrough: {vm: vm1, attached: true}}
  - {at: 77.129905137s, leaderChange: {}}
  - {at: 82.600095366s, set: {vm: vm2, care: protected}}
repairAt: 115s
