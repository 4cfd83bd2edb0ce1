# The watchdog process of node3 hangs while its agent restarts twice. The lease has no gap.
name: a watchdog process that wakes after two restarts of its agent pauses nothing
seed: 7924862
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, owner: node3}
  - {name: vm2, memory: 2GiB, owner: node2}
  - {name: vm3, memory: 3GiB, owner: node1}
  - {name: vm4, memory: 2GiB, owner: node3}
faultRates: {lag: 0.002991579664745836, lagBy: 3.249218778s, refusal: 0.06923266963807258}
timeline:
  - {at: 1s, fileServer: {keeps: 45s, closes: true}}
  - {at: 8.81393922s, power: {node: node1, on: false}}
  - {at: 8.823199742s, power: {node: node2, on: false}}
  - {at: 10.862282892s, impostor: {node: node1, answers: true}}
  - {at: 10.862282892s, impostor: {node: node2, answers: true}}
  - {at: 10.862282892s, impostor: {node: node3, answers: true}}
  - {at: 10.862282892s, impostor: {node: node4, answers: false}}
  - {at: 15.85271726s, forceQuorum: {}}
  - {at: 22.307006309s, power: {node: node1, on: true}}
  - {at: 23.392581641s, power: {node: node2, on: true}}
  - {at: 26.841029194s, power: {node: node4, on: true}}
  - {at: 27.34118843s, impostor: {node: node1, answers: true}}
  - {at: 27.34118843s, impostor: {node: node2, answers: true}}
  - {at: 27.34118843s, impostor: {node: node3, answers: true}}
  - {at: 27.34118843s, impostor: {node: node4, answers: false}}
  - {at: 31.105908932s, server: {number: 1, up: false}}
  - {at: 34.910775394s, server: {number: 1, up: true}}
  - {at: 37.347750305s, stop: {vm: vm2, off: true}}
  - {at: 37.472040169s, server: {number: 1, up: false}}
  - {at: 39.428508s, partition: {groups: [[node1, node4], [node2, node3]]}}
  - {at: 41.381046946s, start: {vm: vm2}}
  - {at: 41.450000103s, stop: {vm: vm2, off: true}}
  - {at: 42.406038796s, start: {vm: vm2}}
  - {at: 43.20310744s, server: {number: 1, up: true}}
  - {at: 50.351200227s, config: {lease.duration: 45s}}
  - {at: 50.351200227s, link: {from: node1, to: node2, up: false}}
  - {at: 65.799291934s, power: {node: node3, on: true}}
  - {at: 71.060645898s, heal: {}}
  - {at: 86.105212294s, impostor: {node: node1, answers: true}}
  - {at: 86.105212294s, impostor: {node: node2, answers: true}}
  - {at: 86.105212294s, impostor: {node: node3, answers: true}}
  - {at: 86.105212294s, impostor: {node: node4, answers: false}}
  - {at: 88.385248405s, stop: {vm: vm3}}
  - {at: 89.29986574s, loseGuard: {node: node3, hangs: true}, process: {node: node3, action: freeze}}
  - {at: 89.29986574s, device: {node: node3, mood: deaf}}
  - {at: 97.577766353s, coordinationLink: {node: node1, up: false}}
  - {at: 98.090528601s, config: {lease.duration: 3s500ms}}
  - {at: 99.30768626s, network: {node: node1, up: false}, process: {node: node3, action: kill}, wipeDisk: {node: node3}}
  - {at: 101.340038638s, process: {node: node3, action: restart}}
  - {at: 102.558225682s, device: {node: node3, mood: well}}
  - {at: 109.347860468s, coordinationLink: {node: node2, up: false}, network: {node: node2, up: false}}
  - {at: 118.794887053s, process: {node: node1, action: restart}}
  - {at: 118.794887053s, process: {node: node2, action: restart}}
  - {at: 118.794887053s, process: {node: node4, action: restart}}
  - {at: 119.497584029s, start: {vm: vm3}}
  - {at: 119.985641916s, network: {node: node2, up: true}}
  - {at: 120.68662996s, process: {node: node2, action: restart}}
  - {at: 120.68662996s, process: {node: node3, action: restart}}
  - {at: 120.68662996s, process: {node: node4, action: restart}}
  - {at: 127.766882178s, server: {number: 2, up: false}}
  - {at: 130.354035023s, coordinationLink: {node: node2, up: true}}
  - {at: 130.442156317s, server: {number: 2, up: true}}
  - {at: 135.85271726s, power: {node: node1, on: true}}
  - {at: 135.85271726s, power: {node: node2, on: true}}
  - {at: 135.85271726s, power: {node: node3, on: true}}
  - {at: 135.85271726s, power: {node: node4, on: true}}
  - {at: 137.785102338s, heal: {}, network: {node: node1, up: true}, coordinationLink: {node: node1, up: true}}
  - {at: 149.356600307s, thawGuard: {node: node3}}
  - {at: 150.025474236s, process: {node: node3, action: thaw}}
  - {at: 154.749382176s, certificate: {node: node4, valid: false}}
  - {at: 155.391830391s, certificate: {node: node4, valid: true}}
repairAt: 175s
