name: local VMs continue after a reboot in a disarmed cluster, prepared or not
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
  - {name: web, owner: node1, replica: node2, care: moved, prepareReplica: true}
timeline:
  - {at: 30s, disarm: {}}
  - {at: 40s, reboot: {node: node1}}
until: 5m
expect:
  vms:
    db: {node: node1, state: running, restarts: 0}
    web: {node: node1, state: running, restarts: 0}
