name: no VM is shut down for room that another has just given up
seed: 71675
nodes:
  - {name: node1, memory: 3GiB}
  - {name: node2, memory: 3GiB}
  - {name: node3, memory: 3GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.preempt: true}
vms:
  - {name: vm1, memory: 1GiB, priority: low, readyAfter: 3s, owner: node1}
  - {name: vm2, memory: 2GiB, priority: high, readyAfter: 2s, owner: node2}
  - {name: vm3, memory: 1GiB, priority: high, readyAfter: 2s, owner: node3}
  - {name: vm4, memory: 2GiB, priority: low, readyAfter: 1s, owner: node1}
timeline:
  - {at: 8.008605078s, power: {node: node3, on: false}}
  - {at: 10.120058635s, migrate: {vm: vm1, to: node2, type: restart}}
repairAt: 278s
