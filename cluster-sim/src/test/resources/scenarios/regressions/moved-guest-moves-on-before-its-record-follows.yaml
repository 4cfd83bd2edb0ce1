# No record ever gives the guest to node1, and it has left that host when the coordinator reads the log. It was never down.
name: a guest that is moved by hand twice counts as running on the host in between
seed: 7868021
nodes:
  - {name: node1, fencing: device}
  - {name: node2}
  - {name: node3}
  - {name: node4, fencing: device}
  - {name: node5, fencing: device}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
vms:
  - {name: vm3, memory: 3GiB, owner: node5}
timeline:
  - {at: 113.155665611s, process: {node: node2, action: freeze}}
  - {at: 116.00642327s, moveByHand: {vm: vm3, to: node1}}
  - {at: 118.26259223s, coordinationLink: {node: node1, up: false}}
  - {at: 148.580981175s, moveByHand: {vm: vm3, to: node5}}
repairAt: 200s
