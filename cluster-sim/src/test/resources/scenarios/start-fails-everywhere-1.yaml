name: a VM that starts nowhere is given up, and says so
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running, maxRestarts: 1, maxRelocates: 1}
faults:
  - {vm: vm1, startFails: 99}
timeline:
  - {at: 60s, crash: {vm: vm1}}
until: 900s
expect:
  vms: {vm1: {node: [node1, node2, node3], state: failed}}
  nodes: {node1: {state: up}, node2: {state: up}, node3: {state: up}}
