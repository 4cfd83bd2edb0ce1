# QEMU cannot save it for another host. The check "work may finish" fails if it is turned off after two minutes.
name: a QEMU guest that is slow to shut down keeps its power while its host waits
nodes: {count: 3}
settings: {lease.duration: 3500ms, failover.shutdownPolicy: failover}
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 5s, slowShutdown: {vm: sql, takes: 4m}}
  - {at: 20s, shutdown: {node: node1}}
until: 6m
expect:
  vms: {sql: {state: running, node: [node2, node3], restarts: 1}}
  fenced: []
