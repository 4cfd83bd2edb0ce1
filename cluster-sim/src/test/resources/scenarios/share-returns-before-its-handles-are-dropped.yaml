name: a stalled VM keeps its memory while the file server keeps its files for its host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 20s, share: {node: node1, name: vms, state: lost}}
  - {at: 48s, share: {node: node1, name: vms, state: reached}}
until: 2m
expect:
  vms:
    sql: {node: [node1], state: running, restarts: 0}
