name: a VM moves aside, so that two others can come together
nodes:
  - {name: node1, memory: 10GiB}
  - {name: node2, memory: 5GiB}
  - {name: node3, memory: 5GiB}
vms:
  - {name: app, memory: 4GiB, owner: node1}
  - {name: other, memory: 4GiB, owner: node1}
  - {name: cache, memory: 4GiB, owner: node2}
rules:
  - {type: together, vms: [app, cache]}
until: 10m
expect:
  together: [[app, cache]]
  vms:
    app: {migrations: 0}
    cache: {migrations: 1}
    other: {node: node3, migrations: 1}
