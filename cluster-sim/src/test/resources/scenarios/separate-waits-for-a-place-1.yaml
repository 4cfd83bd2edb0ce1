name: a VM that has to be apart waits rather than break the rule
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: dc1, memory: 4GiB, owner: node1, state: running}
  - {name: dc2, memory: 4GiB, owner: node2, state: running}
  - {name: dc3, memory: 4GiB, owner: node3, state: running}
rules:
  - {type: separate, vms: [dc1, dc2, dc3], enforced: true}
timeline:
  - {at: 60s, power: {node: node3, on: false}}
  - {at: 400s, power: {node: node3, on: true}}
until: 700s
expect:
  vms:
    dc1: {node: [node1], state: running, restarts: 0}
    dc2: {node: [node2], state: running, restarts: 0}
    dc3: {node: [node3], state: running, restarts: 1}
  separate: [[dc1, dc2, dc3]]
