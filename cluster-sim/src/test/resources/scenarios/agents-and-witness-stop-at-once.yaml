name: two agents and their witness stop at one moment
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 20s, process: [{node: node1, action: stop}, {node: node2, action: stop}, {node: witness, action: stop}]}
  - {at: 60s, process: [{node: node1, action: restart}, {node: node2, action: restart}, {node: witness, action: restart}]}
until: 90s
expect:
  maxOutage: {a: 0s, b: 0s}
