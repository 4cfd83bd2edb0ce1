name: a move that is ordered just after its source died does not delay the failover
nodes: {count: 4}
settings: {lease.duration: 3500ms}
vms:
  - {name: a, owner: node4}
timeline:
  - {at: 30s, power: {node: node4, on: false}}
  - {at: 30.1s, migrate: {vm: a, to: node2}}
until: 90s
expect:
  maxOutage: {a: 9s}
