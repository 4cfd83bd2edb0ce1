name: a host gets a VM, and is then cut off while its agent hangs
nodes: {count: 3}
vms:
  - {name: db, owner: node1}
  - {name: web, owner: node3}
timeline:
  - {at: 5s, migrate: {vm: db, to: node3}}
  - {at: 25s, process: {node: node3, action: freeze}, network: {node: node3, up: false}}
until: 60s
