name: a certificate that is out of date stops no VM
nodes: {count: 3}
vms:
  - {name: a, owner: node2}
timeline:
  - {at: 30s, certificate: {node: node2, valid: false}}
until: 300s
expect:
  fenced: []
  nodes: {node2: {state: isolated}}
  maxOutage: {a: 0s}
