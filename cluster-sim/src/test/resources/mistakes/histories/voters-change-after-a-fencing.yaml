name: a fenced node meets voters that were added later
nodes: {count: 6}
servers: 3
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node4}
timeline:
  - {at: 5s, network: {node: node4, up: false}, coordinationLink: {node: node4, up: false}}
  - {at: 15s, vote: {node: node5, voter: true}}
  - {at: 22s, vote: {node: node6, voter: true}}
  - {at: 29s, vote: {node: node1, voter: false}}
  - {at: 36s, vote: {node: node2, voter: false}}
  - {at: 45s, link: {from: node4, to: node3, up: false}, network: {node: node4, up: true}}
until: 55s
