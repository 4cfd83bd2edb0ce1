# Only node2 can take app. batch would rather start there too, and is ready first.
name: a VM that waits for its dependency keeps its place
nodes: {count: 3, memory: 8GiB}
vms:
  - {name: dc, memory: 1GiB, owner: node1, readyAfter: 30s, preferredOwners: [node3]}
  - {name: app, memory: 5GiB, owner: node1, priority: high, startAfter: [dc], possibleOwners: [node1, node2]}
  - {name: batch, memory: 2GiB, owner: node1, preferredOwners: [node2], liveMigratable: false}
  - {name: resident, memory: 2GiB, owner: node2, liveMigratable: false}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
until: 300s
expect:
  vms: {app: {node: node2, state: running}, batch: {node: node3, state: running}}
