# With this seed, the last request drains node1. While two VMs arrive, node3 seems to have no room for the last one.
name: a drain keeps to its preview while VMs arrive
seed: 9102319
nodes:
  - {name: node1, memory: 8GiB}
  - {name: node2, memory: 8GiB}
  - {name: node3, memory: 8GiB}
  - {name: node4, memory: 8GiB}
  - {name: node5, memory: 8GiB}
servers: 5
driftPpm: 400
registrations: false
atomicSwitchOver: false
secondNetwork: true
settings: {lease.duration: 3s500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, health.emptyOnFault: false, lease.pauseBefore: 1s}
vms:
  - {name: vm1, memory: 1GiB, priority: high, readyAfter: 3s, owner: node1}
  - {name: vm2, memory: 2GiB, liveMigratable: false, readyAfter: 3s, owner: node2}
  - {name: vm3, memory: 1GiB, owner: node3}
  - {name: vm4, memory: 3GiB, readyAfter: 4s, owner: node4}
  - {name: vm5, memory: 1GiB, priority: low, readyAfter: 1s, owner: node5, state: off}
  - {name: vm6, memory: 3GiB, priority: low, owner: node1}
  - {name: vm7, memory: 1GiB, priority: high, readyAfter: 3s, owner: node3}
  - {name: vm8, startAfter: vm3, readyAfter: 1s, owner: node5}
  - {name: vm9, priority: high, readyAfter: 2s, owner: node2}
  - {name: vm10, memory: 2GiB, priority: high, liveMigratable: false, startAfter: vm5, owner: node3}
  - {name: vm11, memory: 1GiB, priority: low, readyAfter: 2s, owner: node4}
  - {name: vm12, memory: 1GiB, priority: low, owner: node1}
timeline:
  - {at: 16.104357814s, power: {node: node3, on: false}}
repairAt: 130s
