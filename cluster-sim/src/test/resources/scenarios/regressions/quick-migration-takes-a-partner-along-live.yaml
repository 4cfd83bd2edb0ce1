# The request allows downtime for web alone, although its operation also has a step for db.
name: quick-migration-takes-a-partner-along-live
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: web, owner: node1}
  - {name: db, owner: node1}
rules:
  - {name: pair, type: together, vms: [web, db]}
timeline:
  - {at: 20s, migrate: {vm: web, to: node2, type: quick}}
until: 2m
expect:
  vms: {web: {node: node2, state: running}, db: {node: node2, state: running, restarts: 0}}
