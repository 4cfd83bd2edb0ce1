name: a host is rebooted although its own drain has degraded the volumes
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2022, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 20s, startMaintenance: {}}
until: 150s
expect: {update: {done: [node1]}}
