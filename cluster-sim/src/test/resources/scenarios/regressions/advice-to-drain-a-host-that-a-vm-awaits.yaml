name: no advice asks to drain a host that a VM waits for
seed: 8700682
nodes:
  - {name: node1, disk: 200GiB}
  - {name: node2, disk: 200GiB}
  - {name: node3, disk: 200GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 8s500ms, failover.quarantineAfter: 0, failover.quarantineDuration: 1m, failover.strictFencing: true, health.emptyOnFault: false, lease.pauseBefore: 6s}
vms:
  - {name: vm1, memory: 1GiB, liveMigratable: false, owner: node3, localDisk: 2GiB}
  - {name: vm2, memory: 1GiB, liveMigratable: false, readyAfter: 1m30s, owner: node3}
  - {name: vm3, memory: 1GiB, readyAfter: 37s, owner: node1, localDisk: 2GiB}
  - {name: vm4, memory: 1GiB, liveMigratable: false, readyAfter: 1m23s, owner: node1}
windowsCluster: {nodes: [node1, node2, node3], storage: s2d-2022, roles: [{name: role1, owner: node1, memory: 1GiB, monitored: true}, {name: role2, owner: node1, memory: 1GiB}, {name: role3, owner: node2, memory: 1GiB, monitored: true}, {name: role4, owner: node2, memory: 1GiB, monitored: true}, {name: role5, owner: node3, memory: 1GiB, monitored: true}]}
timeline:
  - {at: 0s, possibleOwners: {vm: role1, nodes: [node1]}}
  - {at: 0s, possibleOwners: {vm: role2, nodes: [node1]}}
  - {at: 0s, possibleOwners: {vm: role4, nodes: [node2]}}
  - {at: 1s, slowShutdown: {vm: role2, takes: 97s}}
  - {at: 9s, set: {vm: role1, stopForMaintenance: true}}
  - {at: 9s, set: {vm: role2, stopForMaintenance: true}}
  - {at: 9s, set: {vm: role4, stopForMaintenance: true}}
  - {at: 20s, drain: {node: node1, immovable: run}}
  - {at: 41.145077857s, stopCluster: {}}
repairAt: 489s
