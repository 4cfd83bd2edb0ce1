name: a second agent does not take the name of a fenced voter whose return restores quorum
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, fencing: device}
  - {name: node4}
  - {name: node5}
servers: 5
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 5s, vote: {node: node4, voter: false}}
  - {at: 15s, vote: {node: node5, voter: false}}
  # ZooKeeper keeps its majority, and the voters lose theirs.
  - {at: 30s, power: [{node: node2, on: false}, {node: node3, on: false}]}
  - {at: 45s, fence: {node: node3}}
  - {at: 55s, namesake: {node: node3, on: node4}}
  - {at: 90s, power: {node: node3, on: true}}
until: 4m
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
  nodes: {node3: {state: up}}
