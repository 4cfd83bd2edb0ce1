name: a host that is never empty tests its removals once a VM with a checkpoint has no other host
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: erp, owner: node1, share: data}
  - {name: dc1, owner: node1, care: moved}
timeline:
  - {at: 10s, files: {vm: erp, action: checkpoint}}
  - {at: 30s, network: {node: node1, up: false}}
  - {at: 2m, network: {node: node1, up: true}}
  - {at: 4m, power: {node: node2, on: false}}
until: 9m
expect:
  vms: {erp: {node: node1, state: running}, dc1: {state: running, restarts: 0}}
