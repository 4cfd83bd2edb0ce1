name: witness is the second to shut down
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, memory: 2GiB, owner: node1, state: running}
  - {name: web, memory: 2GiB, owner: node2, state: running}
timeline:
  - {at: 1m, shutdown: {node: node2}}
  - {at: 3m, shutdown: {node: node3}}
until: 10m
expect:
  vms: {db: {node: [node1], state: running}, web: {node: [node1], state: running}}
  maxOutage: {db: 0s}
