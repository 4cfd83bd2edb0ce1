# Nothing can be decided meanwhile, and nobody else is harmed; once it is back, the dead host's VM starts.
name: a host dies while the coordination service is away
nodes: {count: 4, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node4, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, coordination: {up: false}}
  - {at: 90s, power: {node: node4, on: false}}
  - {at: 200s, coordination: {up: true}}
until: 500s
expect:
  vms:
    vm1: {node: [node1, node2, node3], state: running, restarts: 1}
    vm2: {node: [node2], state: running, restarts: 0}
  fenced: [node4]
  maxOutage: {vm1: 140s, vm2: 1s}
