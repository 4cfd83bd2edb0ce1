name: two drained hosts shut down together
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, memory: 2GiB, owner: node1, state: running}
  - {name: web, memory: 2GiB, owner: node2, state: running}
timeline:
  - {at: 1m, drain: {node: node3}}
  - {at: 2m, drain: {node: node2}}
  - {at: 3m, shutdown: {node: node2}}
  - {at: 3m, shutdown: {node: node3}}
until: 10m
expect:
  vms: {db: {node: [node1], state: running}, web: {node: [node1], state: running}}
  maxOutage: {db: 0s}
