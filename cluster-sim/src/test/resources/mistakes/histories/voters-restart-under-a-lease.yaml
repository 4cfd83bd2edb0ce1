name: the voters restart while a host that is cut off still has its lease
nodes: {count: 3}
settings: {lease.duration: 30s}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, network: {node: node3, up: false}, process: [{node: node1, action: restart}, {node: node2, action: restart}]}
  - {at: 15s, fence: {node: node3}}
until: 50s
