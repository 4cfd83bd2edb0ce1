name: the failed witness of two nodes blocks a reboot
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 1s, updateTimes: {update: 2m, reboot: 5s}}
  - {at: 80s, startMaintenance: {limit: 30m}}
  - {at: 140s, windowsWitness: {up: false}}
until: 5m
