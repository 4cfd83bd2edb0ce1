name: Windows fails the roles over when a host dies in its turn, and the update goes on when it is back
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 10s, storageRepair: {for: 3m}}
  - {at: 20s, startMaintenance: {limit: 5m}}
  - {at: 60s, power: {node: node1, on: false}}
  - {at: 2m, power: {node: node1, on: true}}
until: 12m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {sql: {state: running, restarts: 1}, web: {restarts: 0}, mail: {state: running, restarts: 0}}
  windowsNodes: {node1: up, node2: up, node3: up}
