name: an unannounced repair blocks a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 1s, storageRepair: {for: 6m, kind: unannounced}}
  - {at: 80s, startMaintenance: {limit: 30m}}
until: 2m
