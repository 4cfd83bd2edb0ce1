name: the last host to return from a total outage is not fenced for the time that nobody was heard
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm3, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 30s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 90s, network: [{node: node1, up: true}, {node: node2, up: true}]}
  - {at: 96s, network: {node: node3, up: true}}
until: 150s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm3: {node: [node3], state: running, restarts: 0}
  fenced: []
