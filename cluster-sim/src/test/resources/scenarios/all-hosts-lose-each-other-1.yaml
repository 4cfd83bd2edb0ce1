name: VMs go on from their memory after nobody could have taken them over
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 30s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 330s, network: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
until: 400s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm2: {node: [node2], state: running, restarts: 0}
  maxOutage: {vm1: 310s, vm2: 310s}
  fenced: []
