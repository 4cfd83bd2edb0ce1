name: a stalled VM restarts where its disk can be opened, and its neighbour on another share stays
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {health.storageWait: 10s}
vms:
  - {name: sql, owner: node1, share: vms}
  - {name: web, owner: node1, share: data}
timeline:
  - {at: 20s, share: {node: node1, name: vms, state: lost}}
  - {at: 20s, share: {node: node2, name: vms, state: error}}
until: 2m
expect:
  vms:
    sql: {node: [node3], state: running, restarts: 1}
    web: {node: [node1], state: running, restarts: 0}
