name: a guest that works on with its open disk is left alone
nodes: {count: 3}
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 20s, share: {node: node1, name: vms, state: closed}}
until: 2m
expect:
  vms:
    sql: {node: [node1], state: running, restarts: 0}
