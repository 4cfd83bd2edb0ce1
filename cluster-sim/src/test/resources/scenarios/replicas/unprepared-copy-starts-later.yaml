name: the VM stays on its replica when Hyper-V starts the old copy
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - {at: 65s, replicaFailover: {node: node1}}
  - {at: 90s, power: {node: node1, on: true}, network: {node: node1, up: false}}
  - {at: 8m, network: {node: node1, up: true}}
until: 10m
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
