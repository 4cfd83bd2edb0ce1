name: local VMs start after a power cut in a disarmed cluster, prepared or not
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
  - {name: web, owner: node1, replica: node2, care: moved, prepareReplica: true}
timeline:
  - {at: 30s, disarm: {}}
  - {at: 40s, power: {node: node1, on: false}}
  - {at: 60s, power: {node: node1, on: true}}
until: 5m
expect:
  vms:
    db: {node: node1, state: running}
    web: {node: node1, state: running, restarts: 1}
