# A power-off would not let db start, so node1 keeps its power, and with it the VM. The check of the recovery allows that.
name: a crashed host stays on if its VM has no room elsewhere
nodes:
  - {name: node1, memory: 6GiB, fencing: device}
  - {name: node2, memory: 6GiB, fencing: device}
  - {name: node3, witness: true}
registrations: true
vms:
  - {name: db, memory: 4GiB, owner: node1}
  - {name: web, memory: 3GiB, owner: node2}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 60s, blueScreen: {node: node1}}
repairAt: 90s
