# All hosts lose power while a VM moves. A VM that starts after it waits until the source is fenced.
name: dependency-is-lost-in-a-move
seed: 333635
nodes:
  - {name: node1, memory: 15GiB, fencing: device}
  - {name: node2, memory: 14GiB, fencing: device}
  - {name: node3, memory: 18GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.spareHosts: 1, placement.preempt: true}
vms:
  - {name: vm1, readyAfter: 2s, owner: node3}
  - {name: vm2, priority: low, owner: node1}
  - {name: vm3, memory: 3GiB, priority: low, readyAfter: 2s, owner: node1}
  - {name: vm4, priority: high, preferredOwners: node2, startAfter: vm2, readyAfter: 2s, owner: node3}
  - {name: vm5, memory: 2GiB, priority: low, preferredOwners: node1, liveMigratable: false, owner: node1}
  - {name: vm6, memory: 3GiB, priority: high, readyAfter: 3s, owner: node1}
  - {name: vm7, memory: 2GiB, readyAfter: 1s, owner: node1}
rules:
  - {name: rule1, type: separate, vms: [vm3, vm1], scope: rack}
timeline:
  - {at: 31.521126135s, reboot: {node: node3}}
  - {at: 59.687325539s, maintenance: {immovable: shut-down, limit: 19s, maxFailures: 2, killedAfter: 29s}}
  - {at: 77.070009651s, power: {node: node1, on: false}}
  - {at: 77.270202752s, power: {node: node2, on: false}}
  - {at: 78.007528856s, power: {node: node3, on: false}}
  - {at: 91.233346992s, balance: {}}
  - {at: 93.687325539s, maintenance: {immovable: shut-down, limit: 19s, maxFailures: 2}}
  - {at: 104.46232027s, power: {node: node2, on: false}}
  - {at: 105.812862391s, power: {node: node1, on: false}}
  - {at: 105.870645583s, power: {node: node3, on: false}}
repairAt: 106s
