name: a node that reports and gets no lease is failed over
nodes: {count: 4}
settings: {lease.duration: 3500ms}
vms:
  - {name: a, owner: node4}
timeline:
  - {at: 30s, renewals: {node: node4, up: false}}
until: 90s
expect:
  fenced: [node4]
  vms: {a: {node: [node1, node2, node3], state: running}}
  maxOutage: {a: 15s}
