name: a VM that cannot start fails over while its host runs on, and its old copy stays off through a reboot
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
faults:
  - {vm: db, startFails: 1000, onlyOn: [node1]}
vms:
  - {name: db, owner: node1, replica: node2, care: moved, startAction: start}
  - {name: web, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, crash: {vm: db}}
  - {at: 90s, replicaFailover: {node: node1}}
  - {at: 130s, power: {node: node1, on: false}}
  - {at: 140s, power: {node: node1, on: true}}
until: 260s
expect:
  vms: {db: {node: node2, state: running}, web: {node: node1, state: running}}
