name: a renamed VM and its namesake are on a host that is cut off while its agent hangs
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node3}
  - {name: web, owner: node3}
timeline:
  - {at: 5s, rename: {vm: db}, nameAlike: {vm: web}}
  - {at: 15s, process: {node: node3, action: freeze}, network: {node: node3, up: false}}
until: 50s
