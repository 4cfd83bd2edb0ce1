name: VMs that are kept together start together elsewhere
nodes: {count: 4, memory: 16GiB, cpus: 16}
vms:
  - {name: web, memory: 6GiB, owner: node4, state: running}
  - {name: cache, memory: 6GiB, owner: node4, state: running}
  - {name: other1, memory: 8GiB, owner: node1, state: running}
  - {name: other2, memory: 8GiB, owner: node2, state: running}
rules:
  - {type: together, vms: [web, cache], enforced: true}
timeline:
  - {at: 60s, power: {node: node4, on: false}}
until: 300s
expect:
  vms:
    web: {node: [node3], state: running, restarts: 1}
    cache: {node: [node3], state: running, restarts: 1}
  together: [[web, cache]]
