# A VM leaves a host whose polls fail, and is removed and added again. The old poll proves nothing.
name: poll-from-before-a-move
seed: 1
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
servers: 3
driftPpm: 200
registrations: false
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 1GiB, owner: node1}
  - {name: vm2, memory: 4GiB, owner: node1}
faults:
  - {vm: vm2, migrateFails: 3}
timeline:
  - {at: 20s, reboot: {node: node1}}
  - {at: 20.561s, listGuests: {node: node1, extent: some}}
  - {at: 24.788s, remove: {vm: vm1}}
  - {at: 27.881s, add: {vm: vm1, memory: 1GiB}}
repairAt: 40s
until: 130s
