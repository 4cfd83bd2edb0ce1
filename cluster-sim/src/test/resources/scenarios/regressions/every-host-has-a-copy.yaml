name: a conflict ends when its copy is deleted, although every host has a copy
seed: 7831818
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm1, memory: 2GiB, owner: node2, state: off}
timeline:
  - {at: 12.028351108s, copy: {vm: vm1, node: node2, replica: true}}
  - {at: 12.918704177s, copy: {vm: vm1, node: node1, replica: true}}
  - {at: 81.997829209s, copy: {vm: vm1, node: node3, replica: true}}
  - {at: 84.825414587s, runCopy: {vm: vm1, node: node3, on: true}}
repairAt: 131s
