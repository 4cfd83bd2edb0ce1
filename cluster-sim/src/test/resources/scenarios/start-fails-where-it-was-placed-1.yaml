name: a VM that does not start where it was placed is tried on another node
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running, preferredOwners: [node2], maxRestarts: 1, maxRelocates: 2}
faults:
  - {vm: vm1, startFails: 9, onlyOn: [node2]}
timeline:
  - {at: 60s, power: {node: node3, on: false}}
until: 600s
expect:
  vms: {vm1: {node: [node1], state: running}}
  fenced: [node3]
