# Row 1 and 2 of the table of crash points: the source dies while the VM is on its way.
name: a host dies while it is drained
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
  - {name: vm3, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, drain: {node: node2}}
  - {at: 60700ms, power: {node: node2, on: false}}
until: 400s
expect:
  vms:
    vm1: {node: [node1, node3], state: running}
    vm2: {node: [node1, node3], state: running}
    vm3: {node: [node1, node3], state: running}
  fenced: [node2]
