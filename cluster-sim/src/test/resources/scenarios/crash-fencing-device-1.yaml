# The bound holds also where the dead host was the coordinator.
name: a fencing device says that the host is off, so nobody waits for its lease
nodes: {count: 3, memory: 64GiB, cpus: 16, fencing: device}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 60s, power: {node: node3, on: false}}
until: 200s
expect:
  vms: {vm1: {node: [node1, node2], state: running, restarts: 1}}
  fenced: [node3]
  maxOutage: {vm1: 15s}
