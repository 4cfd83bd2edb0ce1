name: a second agent takes the name of a node that is cut off from the database
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, coordinationLink: {node: node3, up: false}}
  - {at: 8s, namesake: {node: node3, on: node1}}
until: 50s
