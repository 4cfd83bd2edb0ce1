# The watchdog process hangs through an outage. When it continues, its pause takes half a second.
name: thawed-watchdog-process-is-slow-to-pause
seed: 8932295
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 3500ms, failover.startsPerNode: 1, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, liveMigratable: false, care: moved, owner: node2}
  - {name: vm2, memory: 1GiB, owner: node7}
  - {name: vm3, memory: 3GiB, owner: node3, state: off}
  - {name: vm4, owner: node1}
  - {name: vm5, care: watched, owner: node4, state: off}
  - {name: vm6, memory: 3GiB, care: watched, owner: node6}
  - {name: vm7, memory: 1GiB, owner: node3}
  - {name: vm8, memory: 3GiB, owner: node7}
  - {name: vm9, memory: 2GiB, owner: node5}
  - {name: vm10, liveMigratable: false, owner: node1}
  - {name: vm11, care: watched, owner: node4}
  - {name: vm12, memory: 1GiB, owner: node2}
  - {name: vm13, care: moved, owner: node5}
  - {name: vm14, memory: 3GiB, owner: node1}
  - {name: vm15, memory: 1GiB, care: watched, owner: node6}
faultRates: {lag: 0.4036533173208964, lagBy: 3.270355896s, refusal: 0.16228339746402864}
timeline:
  - {at: 9.913934506s, moveByHand: {vm: vm10, to: node2}}
  - {at: 10.129298695s, hangNextCall: {node: node6, for: 4.58412412s}}
  - {at: 10.543834418s, process: {node: node1, action: restart}}
  - {at: 14.573173524s, moveByHand: {vm: vm10, to: node2}}
  - {at: 17.242569663s, copy: {vm: vm12, node: node4, replica: true}}
  - {at: 17.98503484s, set: {vm: vm13, care: protected}}
  - {at: 18.090588585s, stop: {vm: vm15}}
  - {at: 18.107471344s, runCopy: {vm: vm12, node: node4, on: true}}
  - {at: 19.874224186s, start: {vm: vm15}}
  - {at: 20.236958165s, loseGuard: {node: node1, hangs: true}, process: {node: node1, action: freeze}}
  - {at: 20.236958165s, network: {node: node1, up: false}}
  - {at: 20.236958165s, device: {node: node1, mood: slow}}
  - {at: 20.611439538s, device: {node: node1, mood: well}}
  - {at: 20.998721938s, network: {node: node1, up: false}}
  - {at: 21.075064347s, remove: {vm: vm6}}
  - {at: 24.404178723s, process: {node: node2, action: stop}}
  - {at: 25.475122367s, process: {node: node1, action: restart}}
  - {at: 25.475122367s, process: {node: node4, action: restart}}
  - {at: 25.475122367s, process: {node: node5, action: restart}}
  - {at: 25.475122367s, process: {node: node6, action: restart}}
  - {at: 25.475122367s, process: {node: node7, action: restart}}
  - {at: 29.893063607s, add: {vm: vm6, memory: 3GiB, care: watched}}
  - {at: 34.153169153s, process: {node: node2, action: restart}}
  - {at: 34.153169153s, process: {node: node7, action: restart}}
  - {at: 36.778760151s, copy: {vm: vm1, node: node3, replica: true}}
  - {at: 37.646141214s, runCopy: {vm: vm1, node: node3, on: true}}
  - {at: 38.439836839s, add: {vm: vm6, memory: 3GiB, care: watched}}
  - {at: 41.783102837s, network: {node: node1, up: true}}
  - {at: 42.365197312s, runCopy: {vm: vm1, node: node3, on: false}}
  - {at: 43.802009032s, slowToStop: {node: node1, pause: 0.460273735s, turnOff: 0.615663508s, sudden: true}}
  - {at: 44.969296558s, resizeByHand: {vm: vm7, memory: 4GiB}}
  - {at: 46.631507015s, byHand: {vm: vm13, action: save}}
  - {at: 50.25902961s, process: {node: node1, action: thaw}}
  - {at: 50.403121768s, thawGuard: {node: node1}}
repairAt: 60s
