name: a failed drain is not to be repeated on a host that its failed update asks to resume
seed: 8800517
nodes:
  - {name: node1, disk: 200GiB}
  - {name: node2, disk: 200GiB}
  - {name: node3, disk: 200GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 8
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m, failover.closeHandles: true}
vms:
  - {name: vm1, memory: 1GiB, liveMigratable: false, owner: node3, localDisk: 2GiB}
  - {name: vm2, memory: 1GiB, readyAfter: 1m13s, owner: node2, localDisk: 2GiB}
  - {name: vm3, memory: 1GiB, readyAfter: 55s, owner: node3}
  - {name: vm4, memory: 1GiB, liveMigratable: false, owner: node1, localDisk: 2GiB}
windowsCluster: {nodes: [node1, node2], storage: s2d-2022, storageRepair: 89s, roles: [{name: role1, owner: node1, memory: 1GiB, monitored: true}, {name: role2, owner: node1, memory: 1GiB}, {name: role3, owner: node2, memory: 1GiB, monitored: true}, {name: role4, owner: node2, memory: 1GiB}]}
timeline:
  - {at: 0s, possibleOwners: {vm: role1, nodes: [node1]}}
  - {at: 0s, possibleOwners: {vm: role4, nodes: [node2]}}
  - {at: 1s, updateTimes: {update: 28s, reboot: 13s}}
  - {at: 1s, ambush: {when: role-off, then: [{at: 3.394830977s, disarm: {reason: a test}}, {at: 174.286039919s, arm: {}}]}}
  - {at: 1s, ambush: {when: role-stopping, then: [{at: 2.655794125s, power: {node: node1, on: false}}, {at: 282.774403038s, power: {node: node1, on: true}}]}}
  - {at: 9s, set: {vm: role1, stopForMaintenance: true}}
  - {at: 9s, set: {vm: role4, stopForMaintenance: true}}
  - {at: 10s, startMaintenance: {immovable: shut-down, limit: 240s}}
  - {at: 22.347733805s, windowsCall: {node: node2, call: pause, answer: success}}
  - {at: 220.644803634s, windowsNetwork: {state: partitioned}}
  - {at: 525.644803634s, windowsNetwork: {state: up}}
repairAt: 572s
