name: VMs do not restart to fail back after the end time
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: web, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 30s, updateTimes: {update: 20s, reboot: 4m}}
  - {at: 60s, startMaintenance: {until: 3m}}
until: 10m
expect:
  update: {done: [node1], failed: []}
  vms: {db: {node: node2, state: running, restarts: 1}, web: {node: node2, state: running, restarts: 1}}
