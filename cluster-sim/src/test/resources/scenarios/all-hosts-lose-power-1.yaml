name: the whole room loses its power, and everything runs again when it is back
nodes: {count: 4, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
  - {name: vm3, memory: 4GiB, owner: node3, state: running}
  - {name: vm4, memory: 4GiB, owner: node4, state: running}
timeline:
  - at: 60s
    power: [{node: node1, on: false}, {node: node2, on: false}, {node: node3, on: false}, {node: node4, on: false}]
  - at: 300s
    power: [{node: node1, on: true}, {node: node2, on: true}, {node: node3, on: true}, {node: node4, on: true}]
until: 900s
expect:
  vms:
    vm1: {state: running, restarts: 1}
    vm2: {state: running, restarts: 1}
    vm3: {state: running, restarts: 1}
    vm4: {state: running, restarts: 1}
  nodes: {node1: {state: up}, node2: {state: up}, node3: {state: up}, node4: {state: up}}
