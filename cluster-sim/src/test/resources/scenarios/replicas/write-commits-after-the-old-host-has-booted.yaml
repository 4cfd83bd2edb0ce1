# node2 has logged the writes for vm3 and vm4 when it loses power. They commit when it is back, 46 s after the decision.
name: a write that commits after the old host has booted starts no second copy
seed: 8963071
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
servers: 2
driftPpm: 400
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 12s250ms}
vms:
  - {name: vm1, memory: 1GiB, care: moved, owner: node1, replica: node2, startAction: start}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, owner: node2, replica: node1, startAction: nothing, samePath: true}
  - {name: vm3, memory: 1GiB, startAfter: vm1, care: moved, owner: node1, replica: node2, startAction: start}
  - {name: vm4, memory: 1GiB, startAfter: vm3, care: moved, owner: node1, replica: node2, startAction: nothing}
faultRates: {lag: 0.10635775446662493, lagBy: 3.662116726s, refusal: 0.15494062397601646}
timeline:
  - {at: 8.101594675s, shutdown: {node: node1}}
  - {at: 29.351594675s, ambush: {when: replica-chosen, then: [{at: 0.001474631s, power: {node: node1, on: true}}]}}
  - {at: 29.351594675s, ambush: {when: replica-requested, then: [{at: 0.004080981s, power: {node: node2, on: false}}, {at: 4.018995501s, power: {node: node2, on: true}}]}}
  - {at: 29.351594675s, ambush: {when: executes, then: [{at: 0.322163428s, power: {node: node2, on: false}}, {at: 3.843705931s, power: {node: node2, on: true}}]}}
  - {at: 29.351594675s, replicaFailover: {node: node1}}
repairAt: 57.504850988s
