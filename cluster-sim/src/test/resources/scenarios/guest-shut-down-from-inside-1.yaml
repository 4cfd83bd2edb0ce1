name: a VM that its user shuts down stays off, unless it is to start again, and a crashed one starts again
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
  - {name: vm3, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 20s, set: {vm: vm2, restartAfterShutdown: true}}
  - {at: 30s, guestShutdown: {vm: vm1}}
  - {at: 30s, guestShutdown: {vm: vm2}}
  - {at: 30s, crash: {vm: vm3}}
until: 120s
expect:
  vms:
    vm1: {state: off}
    vm2: {node: [node2], state: running, restarts: 1}
    vm3: {node: [node3], state: running, restarts: 1}
