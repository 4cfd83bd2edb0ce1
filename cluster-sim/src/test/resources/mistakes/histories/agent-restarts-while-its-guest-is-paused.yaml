name: an agent restarts while the lease keeps its guest paused
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 7.6s, process: {node: node3, action: restart}}
  - {at: 7.7s, heal: {}}
repairAt: 20s
