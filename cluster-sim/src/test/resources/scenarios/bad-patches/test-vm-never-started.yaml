name: a test VM that did not start before the update fails no host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 1s, breakTestVm: {node: node1}}
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 10m
expect:
  update: {done: [node1, node2, node3], failed: [], migratedBack: [node1, node2, node3]}
  vms:
    vm1: {node: node1, state: running, restarts: 0, migrations: 2}
    vm2: {node: node2, state: running, restarts: 0, migrations: 2}
    vm3: {node: node3, state: running, restarts: 0, migrations: 2}
