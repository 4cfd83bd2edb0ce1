name: the last host of an update is not done while its repair runs, and the status has no problem
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: azure-local
  storageRepair: 5m
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
timeline:
  - {at: 20s, startMaintenance: {}}
until: 12m
expect:
  update: {done: [node1], failed: []}
  windowsNodes: {node1: up, node2: up}
  vms: {sql: {state: running, restarts: 0}}
