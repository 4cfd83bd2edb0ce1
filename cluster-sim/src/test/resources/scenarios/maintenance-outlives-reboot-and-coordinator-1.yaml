name: maintenance outlives a reboot of the node and the death of the coordinator
nodes: {count: 4, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node4, state: running, possibleOwners: [node2, node3, node4]}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, drain: {node: node4}}
  - {at: 120s, reboot: {node: node4}}
  - {at: 300s, power: {node: node1, on: false}}
until: 600s
expect:
  vms:
    vm1: {node: [node2, node3], state: running, restarts: 0}
    vm2: {node: [node2], state: running, restarts: 0}
  nodes: {node4: {state: paused}, node1: {state: down}}
