name: before 2022, a host is rebooted once its update command has put its disks into maintenance mode
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2019
  storageRepair: 1m
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
timeline:
  - {at: 1s, updateTimes: {update: 2m, reboot: 5s}}
  - {at: 40s, startMaintenance: {}}
  - {at: 90s, storageMaintenance: {node: node1, on: true}, updateTimes: {update: 3s, reboot: 5s}}
  - {at: 6m, storageMaintenance: {node: node1, on: false}}
until: 6m
expect:
  update: {done: [node1], failed: []}
  vms: {sql: {state: running, restarts: 0}}
