# The cluster powers node2 off, but an operator then relies on it being off, and fences node1.
name: hosts that an operator fenced stay off
nodes: {count: 5, fencing: device}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 10s, network: {node: node2, up: false}}
  - {at: 25s, confirmDead: {node: node2}}
  - {at: 40s, network: {node: node2, up: true}}
  - {at: 45s, fence: {node: node1}}
until: 3m
expect:
  nodes: {node2: {state: down}, node1: {state: down}}
