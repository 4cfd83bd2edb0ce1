name: a replicated VM that is current starts as soon as its host has joined
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, power: {node: node1, on: true}}
until: 2m
expect:
  vms: {db: {node: node1, state: running, restarts: 1}}
