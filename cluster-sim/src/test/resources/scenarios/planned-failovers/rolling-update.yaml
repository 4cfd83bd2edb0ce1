name: a rolling update returns each VM to its host
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
  - {name: web, owner: node2, replica: node1, care: moved, plannedFailover: true, startAfter: [db]}
timeline:
  - {at: 30s, updateTimes: {update: 60s, reboot: 90s}}
  - {at: 60s, startMaintenance: {}}
until: 1500s
expect:
  update: {done: [node1, node2]}
  vms: {db: {node: node1, state: running, restarts: 2}, web: {node: node2, state: running, restarts: 2}}
