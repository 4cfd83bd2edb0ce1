name: a VM outside the cluster is on a host that is cut off while its agent hangs
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, bystander: {node: node3}}
  - {at: 15s, process: {node: node3, action: freeze}, network: {node: node3, up: false}}
until: 50s
