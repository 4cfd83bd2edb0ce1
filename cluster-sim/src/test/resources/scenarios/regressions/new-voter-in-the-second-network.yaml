# Two nodes become voters while node2 has only its second network, so it cannot ask them for their addresses there.
name: new-voter-in-the-second-network
nodes: {count: 5}
servers: 5
secondNetwork: true
settings: {lease.duration: 3500ms}
vms:
  - {name: web, owner: node2}
timeline:
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 10s, power: {node: node4, on: false}}
  - {at: 60s, network: {node: node2, up: false}}
  - {at: 65s, power: {node: node1, on: true}}
  - {at: 65s, power: {node: node4, on: true}}
  - {at: 150s, power: {node: node3, on: false}}
until: 180s
expect:
  maxOutage: {web: 0s}
