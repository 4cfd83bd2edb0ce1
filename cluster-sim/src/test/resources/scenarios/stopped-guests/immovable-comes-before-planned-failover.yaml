name: an update that is told to save VMs makes no planned failover
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: web, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 30s, updateTimes: {update: 20s, reboot: 30s}}
  - {at: 60s, startMaintenance: {immovable: save}}
until: 10m
expect:
  update: {done: [node1, node2]}
  vms: {db: {node: node1, state: running, restarts: 0}, web: {node: node1, state: running, restarts: 0}}
