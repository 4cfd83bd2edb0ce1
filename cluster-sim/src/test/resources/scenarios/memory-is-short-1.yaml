name: what does not fit waits, the more important VM does not
nodes: {count: 3, memory: 16GiB, cpus: 16}
vms:
  - {name: here1, memory: 10GiB, owner: node1, state: running}
  - {name: here2, memory: 8GiB, owner: node2, state: running}
  - {name: low, memory: 10GiB, owner: node3, state: running, priority: low}
  - {name: high, memory: 5GiB, owner: node3, state: running, priority: high}
timeline:
  - {at: 60s, power: {node: node3, on: false}}
  - {at: 300s, power: {node: node3, on: true}}
until: 700s
expect:
  vms:
    here1: {node: [node1], state: running, restarts: 0}
    here2: {node: [node2], state: running, restarts: 0}
    high: {node: [node2], state: running, restarts: 1, migrations: 0}
    low: {node: [node3], state: running, restarts: 1}
  maxOutage: {high: 15s}
