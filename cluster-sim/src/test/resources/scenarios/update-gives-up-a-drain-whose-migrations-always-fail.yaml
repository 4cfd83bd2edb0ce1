name: update gives up a drain whose migrations always fail
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
vms:
  - {name: web, owner: node1}
faults:
  - {vm: web, migrateFails: 1000}
timeline:
  - {at: 30s, startMaintenance: {limit: 3h}}
until: 9m
expect:
  vms: {web: {node: node1, state: running, restarts: 0}}
  nodes: {node1: {state: up}}
