name: a VM whose only possible owner is dead waits for it, and runs when it is back
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running, possibleOwners: [node3]}
timeline:
  - {at: 60s, power: {node: node3, on: false}}
  - {at: 300s, power: {node: node3, on: true}}
until: 600s
expect:
  vms: {vm1: {node: [node3], state: running, restarts: 1}}
  nodes: {node3: {state: up}}
