name: a node is resumed before its drain has ended
nodes: {count: 3}
vms:
  - {name: vm1, memory: 2GiB, owner: node2}
timeline:
  - {at: 12s, drain: {node: node2}}
  - {at: 13300ms, resume: {node: node2, failback: immediate}}
until: 30s
