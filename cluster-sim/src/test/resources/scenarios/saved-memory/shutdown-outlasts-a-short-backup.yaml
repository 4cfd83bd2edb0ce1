name: a host's shutdown waits for a backup of four minutes
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 10s, backup: {vm: sql, for: 4m}}
  - {at: 20s, shutdown: {node: node1}}
until: 6m
expect:
  vms: {sql: {state: running, node: [node2, node3], restarts: 0}}
  fenced: []
