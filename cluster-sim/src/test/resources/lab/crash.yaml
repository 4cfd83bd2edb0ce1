name: a host dies, its VM starts elsewhere once
settings: {lease.duration: 7s}
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 60s, power: {node: node3, on: false}}
until: 85s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm2: {node: [node1, node2], state: running, restarts: 1}
  nodes: {node3: {state: down}}
  fenced: [node3]
