name: a host's shutdown does not wait for a VM that is not in the cluster
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: local, care: moved, owner: node1, possibleOwners: node1}
timeline:
  - {at: 10s, bystander: {node: node1}}
  - {at: 40s, reboot: {node: node1}}
until: 4m
expect:
  vms: {local: {state: running, node: node1}}
  nodes: {node1: {state: up}}
