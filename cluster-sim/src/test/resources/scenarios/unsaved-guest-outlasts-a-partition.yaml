# Nobody has a majority, so nobody wants the disks of the guest that cannot be saved.
name: a guest in a backup stays paused while all hosts are cut off
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: sql, owner: node1}
  - {name: web, owner: node2}
timeline:
  - {at: 10s, backup: {vm: sql, for: 1h}}
  - {at: 20s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 20s, storage: {node: node2, up: false}}
  - {at: 5m, heal: {}, storage: {node: node2, up: true}}
until: 6m
expect:
  vms: {sql: {state: running, restarts: 0}, web: {state: running, restarts: 0}}
