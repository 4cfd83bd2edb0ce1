name: update lets its host start a stopped cluster alone
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
vms:
  - {name: web, owner: node2}
timeline:
  - {at: 29s, updateTimes: {update: 10m, reboot: 1m}}
  - {at: 30s, startMaintenance: {}}
  - {at: 40s, stopCluster: {}}
  - {at: 70s, power: [{node: node1, on: false}, {node: node2, on: false}]}
  - {at: 80s, power: {node: node1, on: true}}
until: 6m
expect:
  vms: {web: {node: node1, state: running}}
