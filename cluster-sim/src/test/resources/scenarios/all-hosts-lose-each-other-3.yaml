name: a host that does not return from a total outage is failed over
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm3, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 30s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 90s, network: [{node: node1, up: true}, {node: node2, up: true}]}
until: 240s
expect:
  vms:
    vm3: {node: [node1, node2], state: running, restarts: 1}
  maxOutage: {vm3: 158s}
  fenced: [node3]
