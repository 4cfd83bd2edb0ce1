name: a newer version rewrites the record of a VM, and agents restart
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, rewrite: {vm: db, readable: false}}
  - {at: 10s, process: [{node: node1, action: restart}, {node: node2, action: restart}, {node: node3, action: restart}]}
  - {at: 25s, network: {node: node3, up: false}}
  - {at: 50s, rewrite: {vm: db, readable: true}}
until: 60s
