# From the second minute on, shop could not start.
name: a restart elsewhere spares a VM that could not start
nodes: {count: 5}
secondNetwork: true
settings: {health.restartAfter: 10s}
vms:
  - {name: orders, owner: node4, possibleOwners: [node4]}
  - {name: shop, owner: node5, startAfter: orders}
timeline:
  - {at: 20s, power: {node: node4, on: false}}
  - {at: 90s, migrate: {vm: shop, type: restart}}
until: 4m
expect: {vms: {shop: {state: running}}, maxOutage: {shop: 1s}}
