name: a majority of voters fails over most of the hosts at once
nodes: {count: 7}
settings: {lease.duration: 3500ms}
vms:
  - {name: a, owner: node4}
  - {name: b, owner: node7}
timeline:
  - at: 60s
    power: [{node: node4, on: false}, {node: node5, on: false}, {node: node6, on: false}, {node: node7, on: false}]
until: 120s
expect:
  maxOutage: {a: 10s, b: 10s}
