# The agent never gets to read its VM's record, so its log has the guest only by its GUID. The guest ran until the power
# went, and that is no downtime.
name: a host that never read its records has logged its VM all the same
seed: 7850342
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
vms:
  - {name: vm1, memory: 1GiB, protection: migration-only, prepareReplica: true, owner: node1, replica: node2, startAction: start, samePath: true}
faultRates: {loss: 0.005504570337967002, doubling: 0.08946037752098152, delay: 0.16733040824909426, delayBy: 2.358020837s}
timeline:
  - {at: 18.56335715s, network: {node: node1, up: false}}
  - {at: 45.81335715s, power: {node: node1, on: false}}
  - {at: 90.06335715s, replicaFailover: {node: node1}}
repairAt: 98.626367407s
