name: a reading that began before the update command does not permit the reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2019
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
timeline:
  - {at: 1s, updateTimes: {update: 3m, reboot: 5s}}
  - {at: 40s, startMaintenance: {}}
  - {at: 90s, windowsQuery: {signal: storage, takes: 3m}}
  - {at: 2m, storageRepair: {for: 20m}}
until: 12m
expect:
  update: {done: [], failed: []}
  vms: {sql: {state: running, restarts: 0}}
