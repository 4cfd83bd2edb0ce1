name: a VM whose move ends a while after its target was drained moves on
nodes: {count: 3, memory: 64GiB, cpus: 8}
vms:
  - {name: db, memory: 24GiB, owner: node1, state: running}
timeline:
  - {at: 30s, migrate: {vm: db, to: node2}}
  - {at: 31s, drain: {node: node2}}
until: 400s
expect:
  vms: {db: {node: [node1, node3], state: running, restarts: 0, migrations: 2}}
  nodes: {node2: {state: paused}}
