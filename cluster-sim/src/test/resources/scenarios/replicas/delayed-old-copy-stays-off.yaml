name: with default settings, the old copy does not start when its host returns
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, startAction: start}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - {at: 70s, replicaFailover: {node: node1}}
  - {at: 2m, power: {node: node1, on: true}}
until: 9m
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
