name: a QEMU guest keeps its memory while the file server keeps its locks
nodes: {count: 3}
settings: {health.storageWait: 2s}
vms:
  - {name: sql, owner: node2, share: vms}
  - {name: web, owner: node3, share: vms}
timeline:
  - {at: 20s, share: {node: node2, name: vms, state: lost}}
  - {at: 48s, share: {node: node2, name: vms, state: reached}}
until: 90s
expect:
  vms:
    sql: {node: [node2], state: running, restarts: 0}
    web: {node: [node3], state: running, restarts: 0}
