name: an update stops at a host that cannot restore the VM that it saved
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms, liveMigratable: false}
  - {name: vm2, owner: node2, share: vms, liveMigratable: false}
  - {name: vm3, owner: node3, share: vms, liveMigratable: false}
timeline:
  - {at: 10s, badPatch: {effect: no-start}}
  - {at: 20s, startMaintenance: {limit: 3m, immovable: save}}
until: 8m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
  vms:
    vm2: {node: node2, state: running, restarts: 0}
    vm3: {node: node3, state: running, restarts: 0}
