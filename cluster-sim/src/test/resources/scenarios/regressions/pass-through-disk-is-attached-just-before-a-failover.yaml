# The cluster never learns of the disk. Its relocations do not reach node7, so an operator must act on the error.
name: pass-through-disk-is-attached-just-before-a-failover
seed: 1
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
servers: 3
registrations: true
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, owner: node7}
timeline:
  - {at: 10s, passThrough: {vm: vm1, attached: true}}
  - {at: 10s, power: {node: node7, on: false}}
repairAt: 20s
