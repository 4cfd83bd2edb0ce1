# The coordinator that has seen vm8 start is replaced after the VM's first migration.
name: an update migrates a guest only once it is ready, because no other host would know when it is
seed: 7851059
nodes:
  - {name: node1, disk: 200GiB}
  - {name: node2, disk: 200GiB}
  - {name: node3, witness: true}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm1, memory: 1GiB, owner: node2, localDisk: 2GiB}
  - {name: vm2, memory: 3GiB, owner: node2, localDisk: 2GiB}
  - {name: vm3, memory: 2GiB, readyAfter: 26s, owner: node1, localDisk: 2GiB}
  - {name: vm4, memory: 3GiB, liveMigratable: false, owner: node2, localDisk: 2GiB}
  - {name: vm5, memory: 2GiB, liveMigratable: false, owner: node1, localDisk: 2GiB}
  - {name: vm6, memory: 2GiB, owner: node2, localDisk: 2GiB}
  - {name: vm7, liveMigratable: false, owner: node1, localDisk: 2GiB}
  - {name: vm8, memory: 2GiB, readyAfter: 1m22s, owner: node1, localDisk: 2GiB}
timeline:
  - {at: 1s, updateTimes: {update: 4s, reboot: 8s}}
  - {at: 10s, startMaintenance: {immovable: shut-down, limit: 240s}}
  - {at: 10s, ambush: {when: rebooting, then: [{at: 45.652564497s, stopCluster: {}}, {at: 55.944521405s, power: {node: node1, on: false}}, {at: 89.111172683s, power: {node: node1, on: true}}, {at: 55.120841085s, power: {node: node2, on: false}}, {at: 85.914233912s, power: {node: node2, on: true}}, {at: 55.689675474s, power: {node: node3, on: false}}, {at: 94.349529321s, power: {node: node3, on: true}}]}}
  - {at: 10s, ambush: {when: updating, then: [{at: 13.877353927s, disarm: {reason: a test}}, {at: 87.73372016s, arm: {}}]}}
  - {at: 13.08429105s, stopCluster: {deadline: 60s}}
  - {at: 17.149543876s, power: {node: node1, on: false}}
  - {at: 17.403409884s, power: {node: node2, on: false}}
  - {at: 18.642920143s, power: {node: node3, on: false}}
  - {at: 50.2317769s, power: {node: node3, on: true}}
  - {at: 52.185711241s, power: {node: node1, on: true}}
  - {at: 65.110838969s, power: {node: node2, on: true}}
repairAt: 518s
