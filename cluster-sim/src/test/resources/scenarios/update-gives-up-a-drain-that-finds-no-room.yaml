name: update gives up a drain that finds no room
nodes: {count: 2, memory: 64GiB}
vms:
  - {name: web, owner: node1, memory: 40GiB}
  - {name: sql, owner: node2, memory: 40GiB}
timeline:
  - {at: 30s, startMaintenance: {limit: 3h}}
until: 6m
expect:
  vms: {web: {node: node1, state: running, restarts: 0}}
  nodes: {node1: {state: up}}
