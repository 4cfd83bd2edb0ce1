# The data folder is emptied, and then the guard ends. The next one must know the VM without reaching the cluster.
name: guard is lost after the list
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
  - {name: node4, fencing: device}
servers: 3
secondNetwork: true
settings: {lease.duration: 12s250ms}
vms:
  - {name: db, owner: node4}
timeline:
  - {at: 38s, process: {node: node4, action: kill}, wipeDisk: {node: node4}}
  - {at: 41s, loseGuard: {node: node4}, network: {node: node4, up: false}}
  - {at: 45s, process: {node: node4, action: restart}}
repairAt: 120s
