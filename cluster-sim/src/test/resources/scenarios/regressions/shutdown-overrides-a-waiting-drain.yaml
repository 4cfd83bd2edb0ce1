name: a host shutdown does not wait for the backup that holds up an earlier drain
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms: [{name: sql, owner: node1}]
timeline:
  - {at: 10s, backup: {vm: sql, for: 1h}}
  - {at: 15s, drain: {node: node1}}
  - {at: 30s, shutdown: {node: node1}}
until: 7m
expect:
  vms: {sql: {state: running, node: [node2, node3], restarts: 1}}
  fenced: []
