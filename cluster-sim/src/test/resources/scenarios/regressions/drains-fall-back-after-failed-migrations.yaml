name: drains with a deadline restart or save the VMs whose migrations fail
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms: [{name: web, owner: node1}, {name: sql, owner: node2}]
faults: [{vm: web, migrateFails: 100}, {vm: sql, migrateFails: 100}]
timeline:
  - {at: 10s, drain: [{node: node1, force: true, deadline: 10m}, {node: node2, immovable: save, deadline: 10m}]}
until: 2m
expect:
  vms: {web: {state: running, node: node3, restarts: 1}, sql: {state: saved, node: node2}}
