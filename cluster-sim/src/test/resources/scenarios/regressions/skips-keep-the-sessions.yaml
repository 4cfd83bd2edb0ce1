# Idle time is skipped at a pace that falls in step with the pings to ZooKeeper. No session expires.
name: skips-keep-the-sessions
seed: 461018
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
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, owner: node6}
  - {name: vm2, memory: 2GiB, owner: node6}
  - {name: vm3, owner: node1}
  - {name: vm4, care: moved, owner: node9}
  - {name: vm5, memory: 1GiB, care: watched, owner: node6}
  - {name: vm6, memory: 2GiB, owner: node4}
  - {name: vm7, memory: 1GiB, owner: node9}
  - {name: vm8, owner: node5}
  - {name: vm9, memory: 1GiB, owner: node5}
  - {name: vm10, memory: 2GiB, owner: node5}
  - {name: vm11, memory: 1GiB, care: moved, owner: node6}
  - {name: vm12, memory: 3GiB, owner: node1}
  - {name: vm13, memory: 2GiB, care: watched, owner: node7}
  - {name: vm14, memory: 2GiB, owner: node2}
  - {name: vm15, memory: 2GiB, owner: node4}
  - {name: vm16, memory: 1GiB, care: moved, owner: node6}
  - {name: vm17, memory: 3GiB, owner: node9}
  - {name: vm18, memory: 2GiB, owner: node4}
faultRates: {callFailure: 0.11949026548791714, callHang: 0.08254532054325997, hangFor: 16.14319466s, lag: 0.1563979853554529, lagBy: 3.544015345s, refusal: 0.17027659897920344}
faults:
  - {vm: vm1, startFails: 1, onlyOn: [node4]}
  - {vm: vm3, stopFails: 2}
  - {vm: vm6, migrateFails: 3}
  - {vm: vm15, startFails: 2, onlyOn: [node9]}
  - {vm: vm17, stopFails: 4, onlyOn: [node8]}
  - {vm: vm18, stopFails: 4, onlyOn: [node3]}
timeline:
  - {at: 6.447163308s, resizeByHand: {vm: vm10, memory: 3GiB}}
  - {at: 8.014236575s, process: {node: node6, action: restart}}
  - {at: 8.157889589s, crash: {vm: vm2}}
  - {at: 9.066447194s, network: {node: node9, up: false}}
  - {at: 9.512297489s, remove: {vm: vm2}}
  - {at: 11.292518212s, add: {vm: vm2, memory: 2GiB, state: off}}
  - {at: 11.510308314s, loseGuard: {node: node2}}
  - {at: 11.521850653s, process: {node: node2, action: restart}}
  - {at: 11.694018758s, leaderChange: {}}
  - {at: 13.706279667s, slowToStop: {node: node8, pause: 2.453985233s, turnOff: 1.331034997s}}
  - {at: 14.083580164s, loseGuard: {node: node6, hangs: true}}
  - {at: 14.465434513s, storage: {node: node6, up: false}}
  - {at: 16.18630104s, migrate: {vm: vm2}}
  - {at: 16.400489347s, moveByHand: {vm: vm2, to: node6}}
  - {at: 19.951383784s, process: {node: node1, action: freeze}}
  - {at: 20.881798372s, network: {node: node9, up: true}}
  - {at: 21.134386818s, process: {node: node6, action: freeze}}
  - {at: 21.151534802s, storage: {node: node6, up: true}}
  - {at: 24.996676688s, process: {node: node6, action: thaw}}
  - {at: 25.427809559s, process: {node: node1, action: thaw}}
  - {at: 29.751584805s, process: {node: node1, action: freeze}}
  - {at: 29.833097911s, add: {vm: vm2, memory: 2GiB, state: off}}
  - {at: 32.250771915s, process: {node: node1, action: thaw}}
  - {at: 33.756596229s, secondNetwork: {node: node8, up: false}}
  - {at: 34.435531924s, device: {node: node5, mood: silent}, network: {node: node5, up: false}}
  - {at: 36.292296607s, device: {node: node5, mood: well}, network: {node: node5, up: true}}
  - {at: 37.057695653s, config: {lease.duration: 38s}}
  - {at: 37.057695653s, link: {from: node3, to: node1, up: false}}
  - {at: 37.057695653s, link: {from: node3, to: node2, up: false}}
  - {at: 42.572958119s, link: {from: node9, to: node6, up: false}}
  - {at: 42.816869809s, certificate: {node: node6, valid: false}}
  - {at: 43.119236084s, link: {from: node9, to: node6, up: true}}
  - {at: 44.16501237s, certificate: {node: node3, valid: false}}
  - {at: 44.348971244s, process: {node: node9, action: restart}}
  - {at: 44.551256057s, set: {vm: vm18, care: moved}}
  - {at: 44.859513178s, slowToStop: {node: node9, pause: 2.648438029s, turnOff: 0.489469862s}}
  - {at: 45.809288682s, coordinationLink: {node: node3, up: false}, network: {node: node3, up: false}}
  - {at: 46.328713304s, certificate: {node: node6, valid: true}}
  - {at: 46.470914479s, backup: {vm: vm4, for: 13.265998637s, saves: true}}
  - {at: 46.803878704s, process: {node: node5, action: restart}}
  - {at: 47.354280457s, storage: {node: node2, up: false}}
  - {at: 47.407783176s, expireSession: {node: node9}}
  - {at: 47.751723756s, device: {node: node8, mood: silent}, network: {node: node8, up: false}}
  - {at: 47.959719873s, freezeBeforeCheck: {node: node6, for: 14.403142528s}}
  - {at: 48.033618753s, resizeByHand: {vm: vm8, memory: 4GiB}}
  - {at: 48.281344691s, certificate: {node: node3, valid: true}}
  - {at: 49.904694562s, set: {vm: vm9, care: protected}}
  - {at: 50.367549099s, network: {node: node3, up: true}}
  - {at: 50.740152559s, expireSession: {node: node6}}
  - {at: 50.7907645s, process: {node: node7, action: kill}}
  - {at: 52.480108135s, storage: {node: node2, up: true}}
  - {at: 53.313564774s, process: {node: node5, action: restart}}
  - {at: 58.214009321s, add: {vm: vm2, memory: 2GiB, state: off}}
  - {at: 58.918497144s, link: {from: node8, to: node6, up: false}}
  - {at: 59.960834248s, device: {node: node8, mood: well}, network: {node: node8, up: true}}
  - {at: 60.109281426s, link: {from: node8, to: node6, up: true}}
  - {at: 62.385311016s, set: {vm: vm6, care: moved}}
  - {at: 62.816126404s, power: {node: node5, on: false}}
  - {at: 64.214458328s, certificate: {node: node8, valid: false}}
  - {at: 65.961579474s, process: {node: node1, action: restart}}
  - {at: 65.961579474s, process: {node: node4, action: restart}}
  - {at: 65.961579474s, process: {node: node5, action: restart}}
  - {at: 66.104589638s, certificate: {node: node8, valid: true}}
  - {at: 66.180974015s, coordinationLink: {node: node3, up: true}}
  - {at: 66.626128287s, certificate: {node: node4, valid: false}}
  - {at: 66.628041158s, process: {node: node7, action: restart}}
  - {at: 69.66148727s, power: {node: node9, on: false}}
  - {at: 70.032396534s, power: {node: node8, on: false}}
  - {at: 70.042647332s, power: {node: node4, on: false}}
  - {at: 70.122938605s, power: {node: node6, on: false}}
  - {at: 70.24965059s, power: {node: node2, on: false}}
  - {at: 70.606062661s, certificate: {node: node4, valid: true}}
  - {at: 70.630765955s, power: {node: node7, on: false}}
  - {at: 70.853837663s, power: {node: node3, on: false}}
  - {at: 75.739424685s, secondNetwork: {node: node8, up: true}}
  - {at: 76.803129626s, coordinationLink: {node: node3, up: false}}
  - {at: 77.673864635s, config: {lease.duration: 3s500ms}}
  - {at: 78.22111262s, network: {node: node3, up: false}, process: {node: node5, action: kill}, wipeDisk: {node: node5}}
  - {at: 79.453377832s, process: {node: node5, action: restart}}
  - {at: 84.337790965s, forceQuorum: {}}
  - {at: 85.957254202s, power: {node: node5, on: true}}
  - {at: 90.341791736s, power: {node: node4, on: true}}
  - {at: 93.865187135s, power: {node: node3, on: true}}
  - {at: 105.302265989s, power: {node: node6, on: true}}
  - {at: 108.608741452s, power: {node: node5, on: true}}
  - {at: 108.681124244s, heal: {}, network: {node: node3, up: true}, coordinationLink: {node: node3, up: true}}
  - {at: 110.491463021s, power: {node: node8, on: true}}
  - {at: 112.91637722s, power: {node: node2, on: true}}
  - {at: 117.928839569s, power: {node: node7, on: true}}
repairAt: 129s
