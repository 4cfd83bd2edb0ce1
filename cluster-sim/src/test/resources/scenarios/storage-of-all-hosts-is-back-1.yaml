name: VMs stay where they are when the storage that all hosts had lost is back
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: db1, memory: 8GiB, owner: node1, state: running}
  - {name: db2, memory: 8GiB, owner: node2, state: running}
  - {name: db3, memory: 8GiB, owner: node3, state: running}
timeline:
  - {at: 30s, storage: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 130s, storage: [{node: node3, up: true}, {node: node2, up: true}, {node: node1, up: true}]}
until: 500s
expect:
  vms:
    db1: {node: [node1], state: running, restarts: 0, migrations: 0}
    db2: {node: [node2], state: running, restarts: 0, migrations: 0}
    db3: {node: [node3], state: running, restarts: 0, migrations: 0}
