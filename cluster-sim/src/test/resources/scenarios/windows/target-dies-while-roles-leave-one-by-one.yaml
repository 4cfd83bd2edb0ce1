name: the target dies while roles leave one by one, and the rest go to another host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: app, owner: node1}
    - {name: mail, owner: node1}
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node1}
timeline:
  - {at: 10s, storageRepair: {for: 20m}}
  - {at: 30s, probe: {node: node1, level: critical}}
  - {at: 40s, power: {node: node2, on: false}}
until: 7m
expect:
  vms: {app: {node: node3}, mail: {node: node3}, sql: {node: node3, state: running}, web: {node: node3, restarts: 0}}
