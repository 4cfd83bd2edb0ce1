# Row 5: both sides of a move die.
name: source and target of a move die
nodes: {count: 5, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node4, state: running}
timeline:
  - {at: 60s, migrate: {vm: vm1, to: node5}}
  - {at: 60300ms, power: {node: node4, on: false}}
  - {at: 60300ms, power: {node: node5, on: false}}
until: 400s
expect:
  vms: {vm1: {node: [node1, node2, node3], state: running, restarts: 1}}
  fenced: [node4, node5]
