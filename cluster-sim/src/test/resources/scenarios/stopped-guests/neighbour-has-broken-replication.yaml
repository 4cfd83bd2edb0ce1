name: no VM restarts for an update while its neighbour's replication is broken
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: web, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 20s, replicationFault: {vm: db, kind: lasting-error, on: true}}
  - {at: 30s, updateTimes: {update: 20s, reboot: 30s}}
  - {at: 60s, startMaintenance: {}}
until: 15m
expect:
  update: {done: [], failed: [node1]}
  vms: {db: {node: node1, state: running, restarts: 0}, web: {node: node1, state: running, restarts: 0}}
