# The coordinator that powers node2 off is restarted before it can power it on.
name: host is powered on again
nodes: {count: 3, fencing: device}
settings: {lease.duration: 3500ms}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 10s, network: {node: node2, up: false}}
  - {at: 25s, process: [{node: node1, action: restart}, {node: node3, action: restart}]}
  - {at: 40s, network: {node: node2, up: true}}
until: 150s
expect:
  nodes: {node2: {state: up}}
