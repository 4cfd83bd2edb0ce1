# What a person has turned off or saved stays so. What a person starts again is wanted again, and fails over.
name: somebody turns VMs off and on in the hypervisor
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: turned-off, owner: node1}
  - {name: saved, owner: node1}
  - {name: on-again, owner: node2}
timeline:
  - at: 30s
    byHand: [{vm: turned-off, action: turn-off}, {vm: saved, action: save}, {vm: on-again, action: turn-off}]
  - {at: 45s, moveByHand: {vm: saved, to: node3}}
  - {at: 60s, byHand: {vm: on-again, action: start}}
  - {at: 90s, power: {node: node2, on: false}}
until: 300s
expect:
  vms:
    turned-off: {node: node1, state: off}
    saved: {node: node3, state: saved}
    on-again: {node: [node1, node3], state: running, restarts: 1}
