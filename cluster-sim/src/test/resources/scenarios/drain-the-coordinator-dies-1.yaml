# Row 6: the coordinator's process dies in the middle of a drain of another node.
name: the coordinator dies in the middle of a drain
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running}
  - {name: vm2, memory: 4GiB, owner: node3, state: running}
  - {name: vm3, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 60s, drain: {node: node3}}
  - {at: 60500ms, process: {node: node1, action: kill}}
  - {at: 63s, process: {node: node1, action: restart}}
until: 400s
expect:
  vms:
    vm1: {node: [node1, node2], state: running, restarts: 0}
    vm2: {node: [node1, node2], state: running, restarts: 0}
    vm3: {node: [node1, node2], state: running, restarts: 0}
