name: a host with a fencing device loses power, and the file server keeps its handles
nodes: {count: 3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 5s, power: {node: node3, on: false}}
repairAt: 30s
until: 90s
