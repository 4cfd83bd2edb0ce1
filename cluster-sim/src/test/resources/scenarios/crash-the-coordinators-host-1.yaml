name: the host of the coordinator dies, its VM starts elsewhere
nodes: {count: 5, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, power: {node: node1, on: false}}
until: 300s
expect:
  vms:
    vm1: {node: [node2, node3, node4, node5], state: running, restarts: 1}
    vm2: {node: [node2], state: running, restarts: 0}
  fenced: [node1]
  maxOutage: {vm1: 40s}
