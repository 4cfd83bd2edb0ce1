name: VMs of an agent that does not come back start elsewhere
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
timeline:
  - {at: 30s, process: {node: node1, action: stop}}
until: 180s
expect:
  vms:
    vm1: {node: [node2, node3], state: running, restarts: 1}
  fenced: [node1]
