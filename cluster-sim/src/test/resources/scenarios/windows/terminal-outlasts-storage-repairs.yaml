name: an update in a terminal waits out the storage repair after each reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storageRepair: 2m
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 20s, maintenance: {limit: 5m, maxFailures: 0}}
until: 15m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}, mail: {state: running, restarts: 0}}
  windowsNodes: {node1: up, node2: up, node3: up}
