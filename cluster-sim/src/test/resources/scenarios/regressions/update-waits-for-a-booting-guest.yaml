# The restarts replace the coordinator that has seen the start.
name: an update migrates a guest only once it is ready, because no other host would know when it is
nodes: {count: 3}
featureLevel: newest
vms: [{name: sql, owner: node1, readyAfter: 150s}]
timeline:
  - {at: 10s, crash: {vm: sql}}
  - {at: 15s, startMaintenance: {}}
  - {at: 30s, process: {node: node2, action: restart}}
  - {at: 45s, process: {node: node3, action: restart}}
until: 15m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {sql: {state: running, restarts: 1}}
