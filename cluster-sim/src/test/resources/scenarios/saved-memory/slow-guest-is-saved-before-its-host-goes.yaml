name: a guest that is slow to shut down is saved before its host goes, and restarts by itself on another
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.shutdownPolicy: failover}
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 5s, slowShutdown: {vm: sql, takes: 4m}}
  - {at: 20s, shutdown: {node: node1}}
until: 6m
expect:
  vms: {sql: {state: running, node: [node2, node3], restarts: 1}}
  fenced: []
