# No VM moves aside for one whose place is held while it waits for its turn to start.
name: no-room-made-for-a-held-place
seed: 5100462
nodes:
  - {name: node1, memory: 15GiB, fencing: device}
  - {name: node2, memory: 9GiB}
  - {name: node3, memory: 20GiB, fencing: device}
  - {name: node4, memory: 7GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 5
settings: {failover.failback: immediate, failover.startsPerNode: 1, failover.quarantineDuration: 1m, placement.balance: automatic}
vms:
  - {name: vm1, memory: 3GiB, preferredOwners: node2, maxRestarts: 15, maxRelocates: 15, readyAfter: 4s, owner: node1}
  - {name: vm2, memory: 2GiB, priority: high, preferredOwners: node3, maxRestarts: 15, maxRelocates: 15, readyAfter: 1s, owner: node1}
  - {name: vm4, memory: 1GiB, priority: high, maxRestarts: 15, maxRelocates: 15, readyAfter: 2s, owner: node3}
  - {name: vm5, liveMigratable: false, maxRestarts: 15, maxRelocates: 15, startAfter: vm1, readyAfter: 1s, owner: node2}
  - {name: vm6, preferredOwners: node3, maxRestarts: 15, maxRelocates: 15, startAfter: vm4, owner: node1}
  - {name: vm7, memory: 3GiB, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node2}
  - {name: vm8, maxRestarts: 15, maxRelocates: 15, readyAfter: 3s, owner: node3}
timeline:
  - {at: 35.696842845s, shutdown: {node: node1}}
  - {at: 36.011730898s, shutdown: {node: node3}}
  - {at: 36.031946312s, shutdown: {node: node4}}
  - {at: 36.379674771s, shutdown: {node: node2}}
  - {at: 42.587917452s, addRule: {name: rule1, type: together, vms: [vm1, vm5]}}
  - {at: 103.917440641s, power: {node: node1, on: true}}
repairAt: 106s
