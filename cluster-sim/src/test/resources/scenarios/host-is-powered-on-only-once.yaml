# Somebody turns the host off while it boots.
name: host is powered on only once
nodes: {count: 3, fencing: device}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 10s, network: {node: node2, up: false}}
  - {at: 40s, network: {node: node2, up: true}}
  - {at: 60s, power: {node: node2, on: false}}
until: 4m
expect:
  nodes: {node2: {state: down}}
