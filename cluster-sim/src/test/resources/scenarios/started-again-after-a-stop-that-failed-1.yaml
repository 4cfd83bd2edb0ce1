name: a VM that could not be stopped and is started instead can be moved
nodes: {count: 3, memory: 32GiB, cpus: 8}
vms:
  - {name: db, memory: 8GiB, owner: node1, state: running}
faults:
  - {vm: db, stopFails: 99}
timeline:
  - {at: 30s, stop: {vm: db}}
  - {at: 250s, start: {vm: db}}
  - {at: 300s, migrate: {vm: db, to: node2}}
until: 500s
expect:
  vms: {db: {node: [node2], state: running, restarts: 0}}
