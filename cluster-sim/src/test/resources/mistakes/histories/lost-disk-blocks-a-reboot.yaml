name: a lost disk blocks a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 1s, updateTimes: {update: 70s, reboot: 5s}}
  - {at: 10s, startMaintenance: {limit: 30m}}
  - {at: 60s, poolDisk: {node: node2, state: lost}}
until: 140s
