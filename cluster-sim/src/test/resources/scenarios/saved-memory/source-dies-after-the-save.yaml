name: a VM does not wait long for saved memory on a dead host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: shop, owner: node2, share: vms}
timeline:
  - {at: 20s, migrate: {vm: shop, to: node1, type: quick}}
  - {at: 20900ms, power: {node: node2, on: false}}
until: 4m
expect:
  vms: {shop: {state: running}}
  maxOutage: {shop: 30s}
