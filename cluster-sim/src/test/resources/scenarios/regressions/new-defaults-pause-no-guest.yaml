# The upgrade lengthens the lease and the time to pause. Two renewals are lost before the voters promise more.
name: a longer time to pause does not cut a lease short
seed: 7910372
nodes:
  - {name: node1}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
  - {name: node5}
  - {name: node6, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 8
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m, failover.closeHandles: true}
vms:
  - {name: vm1, memory: 1GiB, owner: node1}
  - {name: vm2, memory: 3GiB, owner: node6}
  - {name: vm3, owner: node4}
  - {name: vm4, owner: node6}
  - {name: vm6, owner: node3}
  - {name: vm8, memory: 1GiB, owner: node3}
  - {name: vm10, memory: 2GiB, owner: node6}
  - {name: vm12, memory: 2GiB, owner: node2}
faultRates: {loss: 0.15379481989213534, doubling: 0.07975581123633385, delay: 0.10113237249950185, delayBy: 2.061959811s, lag: 0.10884586979070021, lagBy: 1.53675968s, refusal: 0.06547916814094548}
repairAt: 35s
