name: a reboot waits for no VM that cannot leave, costs no guest its memory, and is no failure
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
  - {name: web, owner: node1, replica: node2, care: moved, prepareReplica: true}
timeline:
  - {at: 5s, slowShutdown: {vm: db, takes: 10m}}
  - {at: 6s, backup: {vm: web, for: 5m}}
  - {at: 30s, reboot: {node: node1}}
until: 2m
expect:
  vms:
    db: {node: node1, state: running, restarts: 0}
    web: {node: node1, state: running, restarts: 0}
  fenced: []
