name: the power fails again while the first hosts wait for the last
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node1}
timeline:
  - {at: 10s, stopCluster: {}}
  - {at: 40s, shutdown: [{node: node1}, {node: node2}, {node: node3}]}
  - {at: 2m, power: [{node: node1, on: true}, {node: node2, on: true}]}
  - {at: 3m, stopCluster: {}, power: {node: node3, on: true}}
until: 10m
expect:
  vms: {web: {state: waiting, restarts: 0}}
