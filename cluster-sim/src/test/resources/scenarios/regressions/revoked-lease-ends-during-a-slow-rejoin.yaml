# The second pause of node1's guests belongs to its outage: the answer to its new join is late.
name: a revoked lease ends during a slow rejoin
seed: 7500411
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
  - {name: node8}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm1, memory: 1GiB, owner: node3}
  - {name: vm2, owner: node4}
  - {name: vm3, memory: 1GiB, owner: node3}
  - {name: vm4, memory: 2GiB, owner: node4}
  - {name: vm5, memory: 2GiB, owner: node6}
  - {name: vm6, memory: 1GiB, owner: node6}
  - {name: vm7, memory: 1GiB, owner: node6}
  - {name: vm8, owner: node1}
  - {name: vm9, memory: 1GiB, owner: node1}
  - {name: vm10, memory: 2GiB, owner: node2}
faultRates: {loss: 0.05520024518228228, doubling: 0.0330375269559594, delay: 0.19251577602038888, delayBy: 3.644149092s}
timeline:
  - {at: 17.378340769s, network: {node: node1, up: false}}
  - {at: 21.208903782s, network: {node: node5, up: false}}
  - {at: 22.843135516s, network: {node: node1, up: true}}
  - {at: 23.911092915s, partition: {groups: [[node2, node3, node4, node6, node8], [node1, node5, node7]]}}
  - {at: 24.073277598s, network: {node: node5, up: true}}
  - {at: 41.619533332s, heal: {}}
  - {at: 42.949989058s, network: {node: node8, up: false}}
  - {at: 45.650793492s, network: {node: node8, up: true}}
repairAt: 290s
