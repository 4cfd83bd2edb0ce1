name: a planned failover goes on when its stalled job does
seed: 7100346
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 12s250ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, care: moved, prepareReplica: true, plannedFailover: true, owner: node1, replica: node2, startAction: nothing}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, prepareReplica: true, owner: node2, replica: node1, startAction: nothing, samePath: true}
  - {name: vm4, memory: 1GiB, startAfter: vm2, care: moved, prepareReplica: true, plannedFailover: true, owner: node1, replica: node2}
timeline:
  - {at: 23.154068866s, ambush: {when: synchronizing, then: [{at: 0.002192597s, replicationFault: {vm: vm4, kind: stall, on: true}}, {at: 66.348597029s, replicationFault: {vm: vm4, kind: stall, on: false}}]}}
  - {at: 100.829246587s, migrate: {vm: vm4, to: node2, type: restart}}
repairAt: 164.163437665s
