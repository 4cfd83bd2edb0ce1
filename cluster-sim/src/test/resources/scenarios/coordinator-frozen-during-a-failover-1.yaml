name: the coordinator stands still while it takes a dead host over, and wakes when another has done it
nodes: {count: 5, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node5, state: running}
timeline:
  - {at: 60s, power: {node: node5, on: false}}
  - {at: 63s, process: {node: node1, action: freeze}}
  - {at: 120s, process: {node: node1, action: thaw}}
until: 400s
expect:
  vms: {vm1: {node: [node1, node2, node3, node4], state: running, restarts: 1}}
  nodes: {node1: {state: up}, node5: {state: down}}
  maxOutage: {vm1: 40s}
