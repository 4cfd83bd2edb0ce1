name: a hypervisor lists no guests for a while
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, listGuests: {node: node3, extent: none}}
  - {at: 30s, listGuests: {node: node3, extent: all}}
until: 40s
