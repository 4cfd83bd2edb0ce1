name: a failing host is evacuated after health.restartAfter
nodes: {count: 2}
registrations: true
settings: {health.restartAfter: 30s}
vms:
  - {name: db, owner: node1, replica: node2, care: moved, plannedFailover: true}
timeline:
  - {at: 60s, probe: {node: node1, level: critical}}
until: 600s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
