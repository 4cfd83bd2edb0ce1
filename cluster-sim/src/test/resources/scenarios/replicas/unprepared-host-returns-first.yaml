name: a host that has returned keeps its VM
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - {at: 62s, power: {node: node1, on: true}}
  - {at: 110s, replicaFailover: {node: node1}}
until: 240s
expect:
  vms: {db: {node: node1, state: running, restarts: 1}}
