# One start at a time: what matters most does not wait for the rest.
name: VMs of a dead host start in the order of their priority
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: low1, memory: 4GiB, owner: node3, state: running, priority: low, possibleOwners: [node2, node3]}
  - {name: low2, memory: 4GiB, owner: node3, state: running, priority: low, possibleOwners: [node2, node3]}
  - {name: low3, memory: 4GiB, owner: node3, state: running, priority: low, possibleOwners: [node2, node3]}
  - {name: medium, memory: 4GiB, owner: node3, state: running, possibleOwners: [node2, node3]}
  - {name: high, memory: 4GiB, owner: node3, state: running, priority: high, possibleOwners: [node2, node3]}
settings: {failover: {startsPerNode: 1}}
timeline:
  - {at: 60s, power: {node: node3, on: false}}
until: 400s
expect:
  vms:
    high: {node: [node2], state: running, restarts: 1}
    medium: {node: [node2], state: running, restarts: 1}
    low1: {node: [node2], state: running, restarts: 1}
    low2: {node: [node2], state: running, restarts: 1}
    low3: {node: [node2], state: running, restarts: 1}
  maxOutage: {high: 15s, medium: 20s}
