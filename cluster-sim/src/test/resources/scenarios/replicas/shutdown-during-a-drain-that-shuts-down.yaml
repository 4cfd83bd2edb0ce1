name: a drain that is to shut a VM down still does so when the host reboots
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, drain: {node: node1, immovable: shut-down}}
  - {at: 30s, reboot: {node: node1}}
  - {at: 3m, resume: {node: node1}}
until: 5m
expect:
  vms:
    db: {node: node1, state: running, restarts: 1}
