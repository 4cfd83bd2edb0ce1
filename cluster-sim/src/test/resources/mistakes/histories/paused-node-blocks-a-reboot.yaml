name: a paused node blocks a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: san, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 1s, updateTimes: {update: 2m, reboot: 5s}}
  - {at: 80s, startMaintenance: {limit: 30m}}
  - {at: 140s, windowsPause: {node: node3, paused: true}}
until: 5m
