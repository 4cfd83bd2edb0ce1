name: the leader of the ensemble changes again and again during a drain
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 16GiB, owner: node3, state: running}
  - {name: vm2, memory: 16GiB, owner: node3, state: running}
timeline:
  - {at: 60s, drain: {node: node3}}
  - {at: 61s, leaderChange: {}}
  - {at: 65s, leaderChange: {}}
  - {at: 70s, leaderChange: {}}
until: 600s
expect:
  vms:
    vm1: {node: [node1, node2], state: running, restarts: 0}
    vm2: {node: [node1, node2], state: running, restarts: 0}
  nodes: {node3: {state: paused}}
  maxOutage: {vm1: 2s, vm2: 2s}
