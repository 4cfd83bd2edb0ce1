name: a repair blocks a reboot
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 1s, updateTimes: {update: 70s, reboot: 5s}}
  - {at: 10s, startMaintenance: {limit: 30m}}
  - {at: 60s, storageRepair: {for: 6m}}
until: 140s
