name: a voter is added while the disks of the others are slow
nodes: {count: 5}
servers: 3
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 4s, slowDisk: [{node: node1, by: 5s}, {node: node2, by: 5s}, {node: node3, by: 5s}]}
  - {at: 5s, vote: {node: node4, voter: true}}
  - {at: 5.1s, vote: {node: node5, voter: true}}
until: 30s
