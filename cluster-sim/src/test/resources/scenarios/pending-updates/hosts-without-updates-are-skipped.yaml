name: hosts that have no updates are not drained
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 1s, updateCheck: {node: node1, finds: none}}
  - {at: 1s, updateCheck: {node: node2, finds: none}}
  - {at: 1s, updateCheck: {node: node3, finds: none}}
  - {at: 10s, badPatch: {effect: no-start}}
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 1m
expect:
  update: {done: [node1, node2, node3], failed: [], patched: []}
  vms:
    vm1: {node: node1, state: running, restarts: 0, migrations: 0}
    vm2: {node: node2, state: running, restarts: 0, migrations: 0}
    vm3: {node: node3, state: running, restarts: 0, migrations: 0}
