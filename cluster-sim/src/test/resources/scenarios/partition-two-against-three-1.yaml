name: the smaller side of a partition lets go, the larger one takes over
nodes: {count: 5, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm4, memory: 4GiB, owner: node4, state: running}
  - {name: vm5, memory: 4GiB, owner: node5, state: running}
timeline:
  - {at: 60s, partition: {groups: [[node1, node2, node3], [node4, node5]]}}
  - {at: 300s, heal: {}}
until: 600s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm4: {node: [node1, node2, node3], state: running, restarts: 1}
    vm5: {node: [node1, node2, node3], state: running, restarts: 1}
