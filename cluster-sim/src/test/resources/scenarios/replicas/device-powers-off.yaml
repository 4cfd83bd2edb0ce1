name: a fencing device proves that the host is off
nodes: {count: 2, fencing: device}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, network: {node: node1, up: false}}
  - {at: 60s, fence: {node: node1}}
  - {at: 150s, replicaFailover: {node: node1}}
until: 240s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
