name: a drain that waits for a backup until after the end time restarts no VM
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: web, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 30s, updateTimes: {update: 20s, reboot: 30s}}
  - {at: 60s, startMaintenance: {until: 2m}}
  - {at: 70s, backup: {vm: db, for: 3m}}
until: 10m
expect:
  update: {done: [], failed: []}
  vms: {db: {node: node1, state: running, restarts: 0}, web: {node: node1, state: running, restarts: 0}}
