name: a local VM runs with its own host, although the host with the only vote stays off
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, shutdown: {node: node1}}
  - {at: 60s, shutdown: {node: witness}}
  - {at: 90s, shutdown: {node: node2}}
  - {at: 3m, power: {node: node1, on: true}}
until: 12m
expect:
  maxOutage: {db: 9m}
