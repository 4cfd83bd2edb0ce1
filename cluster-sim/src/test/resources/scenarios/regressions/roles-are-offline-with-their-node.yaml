name: a role that is offline because its node is out keeps a host from counting as updated
seed: 7100644
nodes:
  - {name: node1, disk: 200GiB}
  - {name: node2, disk: 200GiB}
servers: 2
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
windowsCluster: {nodes: [node1, node2], witness: false, storageRepair: 149s, roles: [{name: role1, owner: node2, memory: 1GiB, monitored: true}, {name: role2, owner: node2, memory: 1GiB, monitored: true}, {name: role3, owner: node1, memory: 1GiB, monitored: true}]}
timeline:
  - {at: 1s, updateTimes: {update: 25s, reboot: 16s}}
  - {at: 10s, startMaintenance: {immovable: save, limit: 240s}}
  - {at: 10s, ambush: {when: updating, then: [{at: 19.877566051s, clusterService: {node: node2, up: false}}, {at: 349.877566051s, clusterService: {node: node2, up: true}}]}}
repairAt: 674s
