# node1 lists its guests long after it has joined. If its copy were then dropped from the record, it would pass for the VM.
name: an old copy is left alone although its host lists its guests late
seed: 8971579
nodes:
  - {name: node1}
  - {name: node2}
servers: 2
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m}
vms:
  - {name: vm1, memory: 1GiB, care: moved, owner: node1, replica: node2, samePath: true}
timeline:
  - {at: 28.479934867s, power: {node: node1, on: false}}
  - {at: 39.979934867s, forceQuorum: {}}
  - {at: 63.979934867s, power: {node: node1, on: true}, network: {node: node1, up: false}}
  - {at: 96.340672873s, listGuests: {node: node1, extent: some}}
  - {at: 104.979934867s, ambush: {when: failing-over, then: [{at: 1.395708137s, network: {node: node1, up: true}}]}}
  - {at: 104.979934867s, replicaFailover: {node: node1}}
  - {at: 134.411518076s, device: {node: node1, mood: deaf}, network: {node: node1, up: false}}
repairAt: 136.548766033s
