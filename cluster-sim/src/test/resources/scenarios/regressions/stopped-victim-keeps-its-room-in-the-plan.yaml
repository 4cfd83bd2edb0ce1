# vm5 is off a moment before its record says so. A plan without its room leaves vm1 out, and starts vm5 again.
name: the room of a VM that has just been shut down stays planned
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
  - {name: vm1, priority: high, owner: node1}
  - {name: vm2, memory: 2GiB, priority: high, readyAfter: 2s, owner: node2}
  - {name: vm3, priority: high, readyAfter: 4s, owner: node3}
  - {name: vm4, memory: 3GiB, priority: high, liveMigratable: false, readyAfter: 1s, owner: node4}
  - {name: vm5, memory: 2GiB, readyAfter: 3s, owner: node5}
  - {name: vm6, priority: high, readyAfter: 2s, owner: node6}
  - {name: vm7, memory: 1GiB, priority: low, startAfter: vm3, readyAfter: 2s, owner: node7, state: off}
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
  - {at: 6.467111399s, storage: {node: node6, up: false}}
  - {at: 7.422101158s, process: {node: node5, action: freeze}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node1, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node2, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node3, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node4, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node5, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node6, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node7, for: 12.985475322s}}
  - {at: 8.194074215s, freezeBeforeWrite: {node: node8, for: 12.985475322s}}
  - {at: 8.227638125s, migrate: {vm: vm3, type: live}}
  - {at: 11.292726915s, storage: {node: node6, up: true}}
  - {at: 15.961097592s, sleep: {node: node4, asleep: true}}
  - {at: 20.056689498s, config: {lease.duration: 25s}}
  - {at: 20.056689498s, link: {from: node5, to: node1, up: false}}
  - {at: 20.056689498s, link: {from: node5, to: node2, up: false}}
  - {at: 20.715167934s, remove: {vm: vm12}}
  - {at: 21.408023046s, add: {vm: vm12, memory: 3GiB}}
  - {at: 23.615238048s, power: {node: node5, on: false}}
  - {at: 25.562273812s, sleep: {node: node4, asleep: false}}
  - {at: 25.571515482s, coordinationLink: {node: node8, up: false}}
  - {at: 26.328107658s, power: {node: node5, on: true}}
  - {at: 28.828036283s, coordinationLink: {node: node8, up: true}}
  - {at: 29.269884089s, migrate: {vm: vm1, to: node6, type: restart}}
  - {at: 32.32883383s, add: {vm: vm12, memory: 3GiB}}
  - {at: 40.059536061s, process: {node: node5, action: thaw}}
  - {at: 43.925798992s, add: {vm: vm12, memory: 3GiB}}
  - {at: 46.646356546s, impostor: {node: node1, answers: true}}
  - {at: 46.646356546s, impostor: {node: node2, answers: true}}
  - {at: 46.646356546s, impostor: {node: node3, answers: true}}
  - {at: 46.646356546s, impostor: {node: node4, answers: true}}
  - {at: 46.646356546s, impostor: {node: node5, answers: true}}
  - {at: 46.646356546s, impostor: {node: node6, answers: true}}
  - {at: 46.646356546s, impostor: {node: node7, answers: false}}
  - {at: 46.646356546s, impostor: {node: node8, answers: true}}
  - {at: 46.903309162s, coordinationLink: {node: node5, up: false}}
  - {at: 47.564338011s, config: {lease.duration: 3s500ms}}
  - {at: 48.358852157s, network: {node: node5, up: false}, process: {node: node4, action: kill}, wipeDisk: {node: node4}}
  - {at: 48.645343048s, process: {node: node4, action: restart}}
  - {at: 51.545398692s, device: {node: node4, mood: vague}}
  - {at: 51.545398692s, blueScreen: {node: node4}}
  - {at: 56.162742308s, device: {node: node4, mood: well}}
  - {at: 56.293845549s, impostor: {node: node1, answers: false}}
  - {at: 56.293845549s, impostor: {node: node2, answers: true}}
  - {at: 56.293845549s, impostor: {node: node3, answers: false}}
  - {at: 56.293845549s, impostor: {node: node4, answers: false}}
  - {at: 56.293845549s, impostor: {node: node5, answers: true}}
  - {at: 56.293845549s, impostor: {node: node6, answers: true}}
  - {at: 56.293845549s, impostor: {node: node7, answers: true}}
  - {at: 56.293845549s, impostor: {node: node8, answers: true}}
  - {at: 58.506330772s, hangNextCall: {node: node7, for: 5.297769214s}}
  - {at: 59.526689474s, power: {node: node3, on: false}}
  - {at: 59.555456258s, power: {node: node8, on: false}}
  - {at: 59.627090117s, power: {node: node7, on: false}}
  - {at: 59.673822866s, power: {node: node2, on: false}}
  - {at: 60.009062351s, power: {node: node1, on: false}}
  - {at: 60.359049268s, power: {node: node6, on: false}}
  - {at: 60.901331374s, power: {node: node4, on: false}}
  - {at: 61.743842928s, forceQuorum: {}}
  - {at: 62.010056415s, config: {lease.duration: 13s}}
  - {at: 63.332330895s, loseGuard: {node: node4}}
  - {at: 67.9577365s, migrate: {vm: vm10, type: live}}
  - {at: 68.172117897s, power: {node: node8, on: true}}
  - {at: 70.711854282s, storage: {node: node8, up: false}}
  - {at: 71.554167627s, power: {node: node4, on: true}}
  - {at: 71.883362743s, cancel: {vm: vm10}}
  - {at: 74.223354115s, power: {node: node2, on: true}}
  - {at: 74.481047727s, process: {node: node4, action: restart}}
  - {at: 76.683935858s, storage: {node: node8, up: true}}
  - {at: 85.99703735s, power: {node: node6, on: true}}
  - {at: 89.493379295s, power: {node: node5, on: true}}
  - {at: 91.178398113s, heal: {}, network: {node: node5, up: true}, coordinationLink: {node: node5, up: true}}
  - {at: 101.295403077s, config: {lease.duration: 3s500ms}}
repairAt: 105s
