name: a stopped cluster starts again although a larger UPS has kept one host on
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: dc, owner: node1}
  - {name: app, owner: node3}
timeline:
  - {at: 30s, stopCluster: {deadline: 2m}}
  - {at: 90s, shutdown: [{node: node2}, {node: node3}]}
  - {at: 4m, power: [{node: node2, on: true}, {node: node3, on: true}]}
until: 25m
expect:
  vms: {dc: {state: running}, app: {state: running}}
