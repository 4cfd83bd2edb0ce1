# The bound holds also where the dead host was the coordinator.
# A host dies: its VMs run elsewhere once it is proved gone.
name: a host loses its power, its VMs start elsewhere
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 60s, power: {node: node3, on: false}}
until: 300s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm2: {node: [node1, node2], state: running, restarts: 1}
  nodes: {node3: {state: down}}
  fenced: [node3]
  maxOutage: {vm2: 15s}
