name: an inaccessible virtual disk blocks a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 1s, updateTimes: {update: 70s, reboot: 5s}}
  - {at: 10s, startMaintenance: {limit: 30m}}
  - {at: 60s, virtualDisk: {state: inaccessible}}
until: 140s
