name: a disk that hangs costs only its own VM a restart
nodes: {count: 3}
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node1, share: vms}
  - {name: web, owner: node1, share: vms}
timeline:
  - {at: 20s, share: {node: node1, name: vms, vm: sql, state: hung}}
until: 2m
expect:
  vms:
    sql: {node: [node2, node3], state: running, restarts: 1}
    web: {node: [node1], state: running, restarts: 0}
