name: a disk in maintenance mode blocks a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 1s, poolDisk: {node: node2, state: in-maintenance}}
  - {at: 80s, startMaintenance: {limit: 30m}}
until: 2m
