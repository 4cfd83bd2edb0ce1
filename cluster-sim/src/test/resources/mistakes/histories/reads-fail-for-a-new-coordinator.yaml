name: a new coordinator cannot read all records at its first attempt
nodes: {count: 3}
faultRates: {refusal: 0.2}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 20s, power: {node: node1, on: false}}
until: 70s
expect:
  vms: {vm1: {state: running}}
  fenced: [node1]
  maxOutage: {vm1: 30s}
