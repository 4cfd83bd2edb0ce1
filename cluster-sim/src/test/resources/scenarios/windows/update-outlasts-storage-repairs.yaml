name: an update waits out the storage repair after each reboot, with roles beside Drover's own VMs
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
windowsCluster:
  storageRepair: 2m
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 20s, startMaintenance: {limit: 5m}}
until: 15m
expect:
  update: {done: [node1, node2, node3], failed: [], migratedBack: [node1, node2, node3]}
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}, mail: {state: running, restarts: 0}}
  windowsNodes: {node1: up, node2: up, node3: up}
