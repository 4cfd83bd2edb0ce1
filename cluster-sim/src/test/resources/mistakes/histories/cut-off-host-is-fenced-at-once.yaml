name: a person fences a host that has just been cut off
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, network: {node: node3, up: false}}
  - {at: 6s, fence: {node: node3}}
until: 30s
