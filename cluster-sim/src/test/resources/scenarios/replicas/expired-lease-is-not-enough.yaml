name: a host that is only cut off keeps its VM
nodes: {count: 2}
registrations: true
vms:
  - {name: db, prepareReplica: true, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, network: {node: node1, up: false}}
  - {at: 90s, replicaFailover: {node: node1}}
  - {at: 150s, network: {node: node1, up: true}}
until: 240s
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
