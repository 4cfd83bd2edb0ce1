name: every agent, and so the coordinator, restarts while roles leave one by one
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: app, owner: node1, possibleOwners: [node1, node2]}
    - {name: mail, owner: node1, possibleOwners: [node1, node2]}
    - {name: sql, owner: node1, monitored: true, possibleOwners: [node1, node2]}
    - {name: web, owner: node1, possibleOwners: [node1, node2]}
timeline:
  - {at: 10s, storageRepair: {for: 20m}}
  - {at: 30s, probe: {node: node1, level: critical}}
  - {at: 42s, process: {node: node1, action: restart}}
  - {at: 54s, process: {node: node2, action: restart}}
  - {at: 66s, process: {node: node3, action: restart}}
until: 6m
expect:
  vms:
    app: {node: node2, restarts: 0, migrations: 1}
    mail: {node: node2, restarts: 0, migrations: 1}
    sql: {node: node2, state: running, restarts: 0, migrations: 1}
    web: {node: node2, restarts: 0, migrations: 1}
