name: a disarmed cluster does nothing by itself until it is armed
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 60s, disarm: {}}
  - {at: 90s, power: {node: node3, on: false}}
  - {at: 300s, arm: {}}
until: 500s
expect:
  vms: {vm1: {node: [node1, node2], state: running, restarts: 1}}
  fenced: [node3]
