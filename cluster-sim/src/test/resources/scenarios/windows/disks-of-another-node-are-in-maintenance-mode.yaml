name: before 2022, disks that are in maintenance mode before a host's command may be another node's, so its update waits
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2019
  storageRepair: 20s
  roles: [{name: sql, owner: node1}]
timeline:
  - {at: 1s, updateTimes: {update: 1m, reboot: 10s}}
  # The tries of the test VM keep the drained host waiting for its command.
  - {at: 1s, breakTestVm: {node: node1}}
  - {at: 10s, startMaintenance: {limit: 10m}}
  - {at: 52s, storageMaintenance: {node: node2, on: true}}
until: 4m
expect:
  update: {done: [], failed: []}
  vms: {sql: {state: running, restarts: 0}}
