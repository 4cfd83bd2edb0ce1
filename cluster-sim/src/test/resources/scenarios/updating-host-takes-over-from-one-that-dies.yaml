# The update takes ten minutes, and the VMs must not wait for its end.
name: the host that is being updated takes over from the other one, which dies
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node1, share: vms}
  - {name: sql, owner: node2, share: vms}
timeline:
  - {at: 1s, updateTimes: {update: 10m, reboot: 1m}}
  - {at: 20s, ambush: {when: updating, then: [{at: 5s, power: {node: node2, on: false}}, {at: 12m, power: {node: node2, on: true}}]}}
  - {at: 30s, startMaintenance: {}}
until: 35m
expect:
  vms: {web: {state: running, restarts: 1}, sql: {state: running, restarts: 1}}
  maxOutage: {web: 1m, sql: 1m}
  update: {done: [node1, node2]}
