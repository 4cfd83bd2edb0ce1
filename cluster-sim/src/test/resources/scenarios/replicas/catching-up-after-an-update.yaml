name: replication that stops during the last host's reboot is resumed after a rolling update
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: broken, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: web, owner: node2, replica: node1, care: moved, plannedFailover: true}
timeline:
  - {at: 50s, updateTimes: {update: 1m, reboot: 5m}}
  - {at: 60s, startMaintenance: {}}
  - {at: 13m, replicationFault: {vm: db, kind: error, on: true}}
  - {at: 13m, replicationFault: {vm: broken, kind: lasting-error, on: true}}
until: 30m
expect:
  update: {done: [node1, node2], failed: []}
  vms:
    db: {node: node1, state: running, restarts: 2}
    broken: {node: node1, state: running, restarts: 2}
    web: {node: node2, state: running, restarts: 2}
