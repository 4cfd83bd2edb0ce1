name: a host loses its voters one after the other, and is fenced
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, link: {from: node3, to: node2, up: false}}
  - {at: 20s, network: {node: node3, up: false}}
  - {at: 21s, fence: {node: node3}}
until: 40s
