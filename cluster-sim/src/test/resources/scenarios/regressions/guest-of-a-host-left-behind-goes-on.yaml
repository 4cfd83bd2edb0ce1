# node1 and node3 re-form the old cluster and start vm2, which has not failed over. Then they rejoin.
name: a guest that was started apart goes on until its record follows
seed: 7931432
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
vms:
  - {name: vm1, memory: 1GiB, care: moved, owner: node1, replica: node2}
  - {name: vm2, memory: 1GiB, startAfter: vm1, care: moved, prepareReplica: true, owner: node1, replica: node3, startAction: start}
  - {name: vm3, memory: 1GiB, startAfter: vm1, care: moved, prepareReplica: true, owner: node1, replica: node2, startAction: start}
  - {name: vm4, memory: 1GiB, startAfter: vm1, care: moved, owner: node1, replica: node2, samePath: true}
faultRates: {callFailure: 0.1194721687611698, callHang: 0.006196056098510783, hangFor: 10.554269224s}
timeline:
  - {at: 15.911840242s, shutdown: {node: node2}}
  - {at: 51.996616199s, shutdown: {node: node3}}
  - {at: 78.092362865s, shutdown: {node: node1}}
  - {at: 138.092362865s, power: {node: node2, on: true}}
  - {at: 179.092362865s, forceQuorum: {node: node2}}
  - {at: 199.092362865s, confirmDead: {node: node1}}
  - {at: 209.092362865s, replicaFailover: {node: node1}}
  - {at: 209.092362865s, confirmDead: {node: node1}}
  - {at: 219.092362865s, replicaFailover: {node: node1}}
  - {at: 219.092362865s, confirmDead: {node: node1}}
  - {at: 229.092362865s, replicaFailover: {node: node1}}
  - {at: 239.092362865s, partition: {groups: [[node1, node3], [node2]]}}
  - {at: 239.092362865s, power: {node: node1, on: true}}
  - {at: 252.126503833s, power: {node: node3, on: true}}
repairAt: 332.56274159s
