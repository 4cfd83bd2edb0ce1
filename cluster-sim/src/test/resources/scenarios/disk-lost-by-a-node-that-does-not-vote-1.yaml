name: a node that does not vote comes back with an empty disk
nodes: {count: 7, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node7, state: running}
timeline:
  - {at: 13s, process: {node: node6, action: kill}}
  - {at: 13s, wipeDisk: {node: node6}}
  - {at: 20s, power: {node: node6, on: false}}
  - {at: 234s, power: {node: node6, on: true}}
  - {at: 300s, migrate: {vm: vm1, to: node6, type: live}}
until: 400s
expect:
  vms: {vm1: {node: [node6], state: running, restarts: 0}}
  nodes: {node6: {state: up}}
