name: the witness of two hosts dies, and no VM notices
nodes: [{name: node1}, {name: node2}, {name: third, witness: true}]
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, power: {node: third, on: false}}
until: 300s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm2: {node: [node2], state: running, restarts: 0}
  nodes: {node1: {state: up}, node2: {state: up}}
  maxOutage: {vm1: 1s, vm2: 1s}
