name: an agent hangs while its host is cut off
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, process: {node: node3, action: freeze}, network: {node: node3, up: false}}
until: 40s
