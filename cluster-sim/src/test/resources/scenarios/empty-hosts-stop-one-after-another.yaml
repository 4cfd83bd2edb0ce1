# Each agent is stopped while the cluster still expects the one before it back. The voters shrink in time.
name: the agents of four empty hosts are stopped one after another, and the last host keeps its VM
nodes: {count: 5}
settings: {lease.duration: 7s}
vms:
  - {name: vm5, owner: node5}
timeline:
  - {at: 30s, process: {node: node1, action: stop}}
  - {at: 34s, process: {node: node2, action: stop}}
  - {at: 37s, process: {node: node3, action: stop}}
  - {at: 75s, process: {node: node4, action: stop}}
until: 200s
expect:
  vms:
    vm5: {node: node5, state: running, restarts: 0}
  maxOutage: {vm5: 0s}
  fenced: []
