# The device ignores the command, so the later power-off is not the cluster's.
name: host is turned off after a failed power off
nodes: {count: 3, fencing: device}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 5s, device: {node: node2, mood: deaf}}
  - {at: 10s, network: {node: node2, up: false}}
  - {at: 80s, device: {node: node2, mood: well}}
  - {at: 90s, power: {node: node2, on: false}}
  - {at: 91s, network: {node: node2, up: true}}
until: 4m
expect:
  nodes: {node2: {state: down}}
