# Without fencing devices, an operator's confirmation replaces the voter.
name: only voter is confirmed dead
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
settings: {lease.duration: 3500ms}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 10s, power: {node: node2, on: false}}
  - {at: 12m, power: {node: node1, on: false}}
  - {at: 13m, power: {node: node2, on: true}}
  - {at: 14m, confirmDead: {node: node1, force: true}}
until: 15m
expect:
  vms: {a: {state: running, node: node2}, b: {state: running, node: node2}}
