name: the last host to shut down returns cut off, has quorum alone, and starts no old copy
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, prepareReplica: true}
timeline:
  - {at: 30s, shutdown: {node: witness}}
  - {at: 60s, shutdown: {node: node2}}
  - {at: 90s, shutdown: {node: node1}}
  - {at: 3m, power: {node: node2, on: true}}
  - {at: 4m, forceQuorum: {node: node2}}
  - {at: 330s, replicaFailover: {node: node1}}
  - {at: 6m, power: {node: node1, on: true}, network: {node: node1, up: false}}
  - {at: 10m, network: {node: node1, up: true}}
until: 12m
expect:
  vms: {db: {node: node2, state: running}}
  nodes: {node1: {state: up}}
