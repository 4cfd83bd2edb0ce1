name: a host with a fencing device and a VM outside the cluster is cut off
nodes: {count: 3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node3, share: data}
timeline:
  - {at: 1s, bystander: {node: node3}, fileServer: {keeps: 2h}}
  - {at: 70s, network: {node: node3, up: false}}
until: 2m
