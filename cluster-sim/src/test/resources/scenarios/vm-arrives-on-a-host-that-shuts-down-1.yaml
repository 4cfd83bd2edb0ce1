name: a VM that arrives on a host that shuts down leaves it live
nodes: {count: 4, memory: 64GiB, cpus: 8}
vms:
  - {name: db, memory: 6GiB, owner: node1, state: running}
timeline:
  - {at: 30s, migrate: {vm: db, to: node4}}
  - {at: 31s, shutdown: {node: node4}}
until: 300s
expect:
  vms: {db: {node: [node1, node2, node3], state: running, restarts: 0}}
  maxOutage: {db: 500ms}
