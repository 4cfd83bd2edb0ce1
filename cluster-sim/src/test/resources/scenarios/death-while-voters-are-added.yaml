name: a host that dies while voters are added is failed over after a lease and a little
nodes: {count: 6}
servers: 3
settings: {lease.duration: 30s}
vms:
  - {name: a, owner: node6}
timeline:
  - {at: 40s, vote: {node: node4, voter: true}}
  - {at: 40s, power: {node: node6, on: false}}
  - {at: 41s, vote: {node: node5, voter: true}}
until: 240s
expect:
  maxOutage: {a: 35s}
