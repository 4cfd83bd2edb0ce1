name: a reboot migrates one migration-only VM, and leaves one to Hyper-V that no host takes
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node1, care: moved, failback: none}
  - {name: files, owner: node1, care: moved, possibleOwners: node1}
timeline:
  - {at: 30s, reboot: {node: node1}}
until: 3m
expect:
  vms:
    web: {node: node2, state: running, restarts: 0, migrations: 1}
    files: {node: node1, state: running}
  fenced: []
