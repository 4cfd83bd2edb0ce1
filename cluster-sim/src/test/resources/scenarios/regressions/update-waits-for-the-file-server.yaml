# A probe that all hosts fail closes none of them. The update must still start no migration.
name: a rolling update moves no VM while the file server is down
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: web, owner: node1}
  - {name: sql, owner: node2}
timeline:
  - {at: 20s, startMaintenance: {}}
  - {at: 40s, storage: [{node: node1, up: false}, {node: node2, up: false}]}
  - {at: 130s, storage: [{node: node1, up: true}, {node: node2, up: true}]}
until: 4m
expect:
  vms: {web: {state: running, restarts: 0}, sql: {state: running, restarts: 0, migrations: 2}}
  maxOutage: {web: 1s, sql: 1s}
