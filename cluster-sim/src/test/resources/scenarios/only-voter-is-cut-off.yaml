# The only voter still runs the VMs, so the host that returns must leave it alone.
name: only voter is cut off
nodes: [{name: node1, fencing: device}, {name: node2, fencing: device}, {name: witness, witness: true}]
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 10s, power: {node: node2, on: false}}
  - {at: 12m, network: {node: node1, up: false}}
  - {at: 13m, power: {node: node2, on: true}}
  - {at: 15m, network: {node: node1, up: true}}
until: 16m
expect:
  maxOutage: {a: 0s}
