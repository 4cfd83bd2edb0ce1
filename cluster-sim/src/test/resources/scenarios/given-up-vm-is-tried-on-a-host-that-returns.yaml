name: a VM that was given up is tried again when another host is back
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: erp, owner: node1}
faults:
  - {vm: erp, startFails: 99, onlyOn: [node1, node2]}
timeline:
  - {at: 20s, power: {node: node3, on: false}}
  - {at: 60s, crash: {vm: erp}}
  - {at: 10m, power: {node: node3, on: true}}
until: 12m
expect:
  vms: {erp: {state: running, node: node3}}
