name: saved memory outlasts the agent that saved it
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: shop, owner: node2, share: vms}
timeline:
  - {at: 20s, migrate: {vm: shop, to: node1, type: quick}}
  - {at: 20900ms, process: {node: node2, action: kill}}
  - {at: 55s, process: {node: node2, action: restart}}
until: 3m
expect:
  vms: {shop: {state: running, node: node1, restarts: 0}}
