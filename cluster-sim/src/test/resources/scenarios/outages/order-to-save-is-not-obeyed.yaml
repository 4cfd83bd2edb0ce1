# The drain has ordered the saves, but node1's agent freezes before it obeys.
name: an order to save is no outage while the guest runs on
seed: 9161511
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
vms:
  - {name: vm1, memory: 1GiB, care: moved, plannedFailover: true, owner: node1, replica: node2}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, prepareReplica: true, plannedFailover: true, owner: node1, replica: node2}
  - {name: vm3, memory: 1GiB, startAfter: vm2, care: moved, prepareReplica: true, plannedFailover: true, owner: node1, replica: node2}
faultRates: {loss: 0.18334831845728616, doubling: 0.037277040117128804, delay: 0.16552175914416062, delayBy: 1.935571605s}
timeline:
  - {at: 14.662323808s, replicationFault: {vm: vm3, kind: reversal-refused, on: true}}
  - {at: 19.662323808s, drain: {node: node1, immovable: save}}
  - {at: 24.579786001s, process: {node: node1, action: freeze}}
  - {at: 33.498346229s, resume: {node: node1, failback: immediate}}
  - {at: 59.805173609s, process: {node: node1, action: thaw}}
repairAt: 103.498346229s
