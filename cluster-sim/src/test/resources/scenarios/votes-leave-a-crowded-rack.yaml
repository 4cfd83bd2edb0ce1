# node1 and node2 begin with two of the three votes, and all four hosts would run a ZooKeeper server.
name: the cluster survives the loss of a rack that had the majority at first
nodes: {count: 4}
replaceServersAfter: 15m
racks:
  - {name: left, nodes: [node1, node2]}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node3}
timeline:
  - {at: 300s, power: [{node: node1, on: false}, {node: node2, on: false}]}
until: 400s
expect:
  vms: {a: {node: [node3, node4], state: running}, b: {state: running, restarts: 0}}
  maxOutage: {b: 0s}
