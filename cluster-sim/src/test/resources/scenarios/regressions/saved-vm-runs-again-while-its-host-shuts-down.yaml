name: a drain takes along a VM that was saved when it began, and runs again
seed: 1
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
registrations: true
settings: {lease.duration: 3500ms}
vms:
  - {name: large, memory: 16GiB, owner: node1}
  - {name: saved, memory: 1GiB, owner: node1}
timeline:
  - {at: 10s, byHand: {vm: saved, action: save}}
  - {at: 30s, reboot: {node: node1}}
  - {at: 33s, byHand: {vm: saved, action: start}}
repairAt: 120s
expect:
  vms: {saved: {state: running, restarts: 0}}
