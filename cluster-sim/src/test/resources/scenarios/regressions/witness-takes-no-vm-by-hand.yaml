# A witness has no hypervisor, so no VM can be lost with it.
name: witness takes no VM by hand
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
vms: [{name: vm1, owner: node1}]
timeline:
  - {at: 10s, moveByHand: {vm: vm1, to: witness}}
  - {at: 40s, power: {node: witness, on: false}}
until: 2m
expect:
  vms:
    vm1: {node: node1, state: running, restarts: 0}
