name: a shutdown saves a VM that is not live-migratable, and another host restores it
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
vms:
  - {name: db, owner: node1, share: vms, liveMigratable: false}
timeline:
  - {at: 20s, shutdown: {node: node1}}
until: 3m
expect:
  vms: {db: {node: [node2, node3], state: running, restarts: 0}}
