name: a voter is removed just after another was added
nodes: {count: 5}
servers: 3
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, vote: {node: node4, voter: true}}
  - {at: 5.1s, vote: {node: node1, voter: false}}
until: 30s
