# A drain has three tries, seconds apart. Waiting for a backup uses none, and the backup restores what it has saved.
name: a drain waits for backups
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: copied, owner: node2}
  - {name: saved, owner: node2}
timeline:
  - {at: 30s, backup: [{vm: copied, for: 20m}, {vm: saved, for: 15m, saves: true}]}
  - {at: 40s, drain: {node: node2}}
until: 30m
expect:
  vms:
    copied: {node: [node1, node3], state: running, restarts: 0, migrations: 1}
    saved: {node: [node1, node3], state: running, restarts: 0, migrations: 1}
