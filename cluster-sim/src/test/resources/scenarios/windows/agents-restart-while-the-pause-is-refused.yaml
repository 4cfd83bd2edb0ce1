name: every agent, and so the coordinator, restarts while a pause is refused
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
  - {at: 60s, process: {node: node1, action: restart}}
  - {at: 80s, process: {node: node2, action: restart}}
  - {at: 100s, process: {node: node3, action: restart}}
until: 12m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}, mail: {state: running, restarts: 0}}
  windowsNodes: {node1: up, node2: up, node3: up}
