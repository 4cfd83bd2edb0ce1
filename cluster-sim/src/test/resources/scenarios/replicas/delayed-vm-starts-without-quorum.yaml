name: Hyper-V starts a replicated VM after its delay if its host stays cut off
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, power: {node: node1, on: true}, network: {node: node1, up: false}}
until: 8m
expect:
  maxOutage: {db: 6m}
