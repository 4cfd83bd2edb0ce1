name: a host that the update command would refuse is not drained
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 15s, updateCheck: {node: node1, finds: refused}}
  - {at: 10s, badPatch: {effect: no-start}}
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 2m
expect:
  update: {done: [], failed: [node1], patched: []}
  vms:
    vm1: {node: node1, state: running, restarts: 0, migrations: 0}
    vm2: {node: node2, state: running, restarts: 0, migrations: 0}
    vm3: {node: node3, state: running, restarts: 0, migrations: 0}
