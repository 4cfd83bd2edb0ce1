# As for an upgrade of all hosts at once. The last agent still needs the votes of those before it.
name: all agents are stopped within seconds, and no VM notices
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
  - {name: vm3, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 30s, process: {node: node1, action: stop}}
  - {at: 31500ms, process: {node: node2, action: stop}}
  - {at: 33s, process: {node: node3, action: stop}}
  - {at: 60s, process: [{node: node1, action: restart}, {node: node2, action: restart}, {node: node3, action: restart}]}
until: 120s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm2: {node: [node2], state: running, restarts: 0}
    vm3: {node: [node3], state: running, restarts: 0}
  maxOutage: {vm1: 0s, vm2: 0s, vm3: 0s}
  fenced: []
