name: from 2022 on, a host is rebooted although its own drain has degraded the volumes, and the update waits for each repair
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2022
  storageRepair: 2m
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
timeline:
  - {at: 20s, startMaintenance: {}}
until: 16m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}}
  problems: []
