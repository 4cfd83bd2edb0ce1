name: a VM with a checkpoint fails over three times on two hosts that nobody has tested
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 10s, files: {vm: erp, action: checkpoint}}
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 2m, power: {node: node1, on: true}}
  - {at: 3m, process: {node: node1, action: restart}}
  - {at: 7m, power: {node: node2, on: false}}
  - {at: 8m, power: {node: node2, on: true}}
  - {at: 12m, power: {node: node1, on: false}}
until: 13m
expect:
  vms: {erp: {node: node2, state: running, restarts: 3}}
  maxOutage: {erp: 30s}
