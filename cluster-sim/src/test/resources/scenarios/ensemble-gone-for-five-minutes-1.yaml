name: the coordination service is gone for five minutes, and no VM notices
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
  - {name: vm3, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 60s, coordination: {up: false}}
  - {at: 360s, coordination: {up: true}}
  - {at: 420s, migrate: {vm: vm1, to: node2}}
until: 600s
expect:
  vms:
    vm1: {node: [node2], state: running, restarts: 0}
    vm2: {node: [node2], state: running, restarts: 0}
    vm3: {node: [node3], state: running, restarts: 0}
  fenced: []
