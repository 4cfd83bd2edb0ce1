name: two voters are added, and two are removed
nodes: {count: 5}
servers: 3
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, vote: {node: node4, voter: true}}
  - {at: 5.1s, vote: {node: node5, voter: true}}
  - {at: 20s, vote: {node: node1, voter: false}}
  - {at: 20.1s, vote: {node: node2, voter: false}}
until: 70s
