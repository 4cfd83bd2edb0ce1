# node1 votes alone when it dies. Later it boots without a network, and still remembers that.
name: only voter is found off
nodes: [{name: node1, fencing: device}, {name: node2, fencing: device}, {name: witness, witness: true}]
settings: {lease.duration: 3500ms}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 10s, power: {node: node2, on: false}}
  - {at: 12m, power: {node: node1, on: false}}
  - {at: 13m, power: {node: node2, on: true}}
  - {at: 15m, power: {node: node1, on: true}}
  - {at: 901s, network: {node: node1, up: false}}
until: 16m
expect:
  vms: {a: {state: running, node: node2}, b: {state: running, node: node2}}
