# Row 3: the target dies while the source has the VM; it goes to another one.
name: the target of a drain dies
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, migrate: {vm: vm1, to: node3}}
  - {at: 60300ms, power: {node: node3, on: false}}
until: 400s
expect:
  vms: {vm1: {node: [node1, node2], state: running, restarts: 0}}
  fenced: [node3]
