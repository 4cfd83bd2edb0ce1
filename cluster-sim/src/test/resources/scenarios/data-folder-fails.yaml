name: a host whose data folder fails is evacuated
nodes: {count: 3}
vms:
  - {name: a, owner: node2}
timeline:
  - {at: 30s, dataFolder: {node: node2, state: failed}}
until: 120s
expect:
  vms: {a: {node: [node1, node3], state: running, restarts: 0, migrations: 1}}
