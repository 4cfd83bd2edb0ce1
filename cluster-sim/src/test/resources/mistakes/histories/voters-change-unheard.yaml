name: the voters change while a node hears neither the database nor the coordinator
nodes: {count: 5}
servers: 3
vms:
  - {name: db, owner: node4}
timeline:
  - {at: 4s, coordinationLink: {node: node4, up: false}, link: {from: node4, to: node1, up: false}}
  - {at: 5s, vote: {node: node5, voter: true}}
until: 30s
