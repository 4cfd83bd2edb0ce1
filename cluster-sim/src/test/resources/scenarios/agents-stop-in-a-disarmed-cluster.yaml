# The first stop in turn, and the others at one moment. One of them is still away when the cluster is armed again.
name: no VM notices agents that stop for an hour in a disarmed cluster
nodes: {count: 5, fencing: device}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
  - {name: c, owner: node3}
  - {name: d, owner: node5}
timeline:
  - {at: 10s, disarm: {}}
  - {at: 20s, process: {node: node1, action: stop}}
  - {at: 40s, process: {node: node2, action: stop}}
  - {at: 60s, process: [{node: node3, action: stop}, {node: node4, action: stop}, {node: node5, action: stop}]}
  - {at: 60m, process: [{node: node2, action: restart}, {node: node3, action: restart}, {node: node4, action: restart}, {node: node5, action: restart}]}
  - {at: 62m, arm: {}}
  - {at: 65m, process: {node: node1, action: restart}}
  - {at: 67m, power: {node: node5, on: false}}
until: 70m
expect:
  vms: {a: {state: running, node: node1}, d: {state: running, restarts: 1}}
  maxOutage: {a: 0s, b: 0s, c: 0s}
