name: two drained hosts shut down at once when told, and the second gives up its vote first
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
  - {name: vm3, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 60s, drain: {node: node1, to: node3}}
  - {at: 120s, shutdown: {node: node1}}
  - {at: 180s, drain: {node: node2, to: node3}}
  - {at: 240s, shutdown: {node: node2}}
until: 400s
expect:
  vms:
    vm3: {node: [node3], state: running, restarts: 0}
  maxOutage: {vm1: 1s, vm2: 1s, vm3: 0s}
  fenced: []
