name: a paused host whose disks are in service is not rebooted before the stale copy of another node is repaired
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2022
  storageRepair: 1m
  roles:
    - {name: sql, owner: node1}
timeline:
  - {at: 1s, updateTimes: {update: 5m, reboot: 5s}}
  - {at: 20s, startMaintenance: {}}
  - {at: 150s, storageMaintenance: {node: node1, on: false}}
  - {at: 270s, storageRepair: {for: 20m, kind: hung}}
until: 12m
expect:
  update: {done: [], failed: []}
  vms: {sql: {state: running, restarts: 0}}
