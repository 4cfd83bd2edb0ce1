name: a VM that its target gives back is restored on its source
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: shop, owner: node2, share: vms}
timeline:
  - {at: 20s, migrate: {vm: shop, to: node1, type: quick}}
  - {at: 20700ms, copy: {vm: shop, node: node1, replica: true}}
until: 4m
expect:
  vms: {shop: {state: running, node: node2, restarts: 0}}
