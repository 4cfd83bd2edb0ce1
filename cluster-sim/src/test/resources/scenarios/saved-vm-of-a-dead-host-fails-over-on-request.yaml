name: a VM that a drain has saved starts elsewhere once its host is confirmed dead
nodes: {count: 3}
vms:
  - {name: legacy, owner: node1, liveMigratable: false}
timeline:
  - {at: 30s, drain: {node: node1, immovable: save}}
  - {at: 60s, power: {node: node1, on: false}}
  - {at: 300s, confirmDead: {node: node1}}
until: 400s
expect:
  vms: {legacy: {node: [node2, node3], state: running, restarts: 1}}
