name: an agent that stops cleanly is waited for, and its VM does not notice
nodes: {count: 3, memory: 64GiB, cpus: 16, fencing: device}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
timeline:
  - {at: 30s, process: {node: node1, action: stop}}
  - {at: 36s, process: {node: node1, action: restart}}
  - {at: 60s, process: {node: node1, action: stop}}
  - {at: 100s, process: {node: node1, action: restart}}
until: 180s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
  maxOutage: {vm1: 0s}
  fenced: []
