name: a volume without access blocks a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 1s, updateTimes: {update: 2m, reboot: 5s}}
  - {at: 80s, startMaintenance: {limit: 30m}}
  - {at: 140s, volume: {state: no-access}}
until: 5m
