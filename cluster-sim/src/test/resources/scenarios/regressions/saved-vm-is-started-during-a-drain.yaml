# Somebody starts a saved VM while its host shuts down. The drain takes it, although its record still says that it is saved.
name: saved-vm-is-started-during-a-drain
seed: 360767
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
secondNetwork: true
featureLevel: 6
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: true}
vms:
  - {name: vm1, memory: 2GiB, owner: node1}
  - {name: vm2, memory: 1GiB, care: watched, owner: node3}
  - {name: vm3, memory: 1GiB, owner: node1}
faultRates: {loss: 0.1574559512825824, doubling: 0.059535931723910744, delay: 0.06237563223531169, delayBy: 3.937885057s, callFailure: 0.11733945862756352, callHang: 0.05523274735883032, hangFor: 15.440077365s}
faults:
  - {vm: vm2, startFails: 2}
timeline:
  - {at: 2.915023719s, migrate: {vm: vm3, to: node2, type: quick}}
  - {at: 5.634413822s, byHand: {vm: vm3, action: turn-off}}
  - {at: 6.128927605s, byHand: {vm: vm3, action: start}}
  - {at: 6.318068392s, byHand: {vm: vm3, action: pause}}
  - {at: 6.606867596s, set: {vm: vm1, care: moved}}
  - {at: 6.820766073s, link: {from: node5, to: node1, up: false}}
  - {at: 7.186625299s, link: {from: node5, to: node1, up: true}}
  - {at: 9.16431347s, byHand: {vm: vm3, action: start}}
  - {at: 9.733559707s, evacuate: {node: node6}}
  - {at: 10.072120215s, byHand: {vm: vm2, action: save}}
  - {at: 11.301782688s, moveByHand: {vm: vm2, to: node1}}
  - {at: 13.421921644s, sleep: {node: node7, asleep: true}}
  - {at: 18.947157549s, set: {vm: vm1, care: moved}}
  - {at: 21.870536865s, set: {vm: vm1, care: moved}}
  - {at: 21.871066791s, shutdown: {node: node1}}
  - {at: 26.184084437s, resizeByHand: {vm: vm2, memory: 4GiB}}
  - {at: 26.248957152s, vote: {node: node1, voter: false}}
  - {at: 27.527960475s, moveByHand: {vm: vm3, to: node7}}
  - {at: 27.724998538s, freezeBeforeCall: {node: node4, for: 4.135772779s}}
  - {at: 27.895883563s, removeNode: {node: node1}}
  - {at: 32.875168993s, removeNode: {node: node1}}
  - {at: 33.107951894s, moveByHand: {vm: vm3, to: node2}}
  - {at: 33.406854607s, network: {node: node7, up: false}}
  - {at: 34.580443215s, set: {vm: vm1, care: protected}}
  - {at: 34.999832779s, network: {node: node7, up: true}}
  - {at: 35.41603046s, oneWay: {node: node3, outgoing: false, up: false}}
  - {at: 36.571362273s, set: {vm: vm1, care: watched}}
  - {at: 37.708415784s, byHand: {vm: vm2, action: start}}
  - {at: 38.87145925s, sleep: {node: node7, asleep: false}}
  - {at: 38.95633787s, set: {vm: vm2, care: protected}}
  - {at: 42.055427833s, removeNode: {node: node1}}
  - {at: 51.403778541s, power: {node: node1, on: true}}
repairAt: 58s
