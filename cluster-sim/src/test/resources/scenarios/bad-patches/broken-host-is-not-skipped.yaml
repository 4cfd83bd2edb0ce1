name: a host that a patch has broken fails again, although it has no updates left
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 10s, badPatch: {effect: no-start}}
  - {at: 20s, startMaintenance: {limit: 3m}}
  - {at: 4m, updateCheck: {node: node1, finds: none}}
  - {at: 4m, resume: {node: node1, failback: none}}
  - {at: 5m, cancelMaintenance: {}, migrate: {vm: vm1, to: node1}}
  - {at: 6m, startMaintenance: {limit: 3m}}
until: 11m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
  vms:
    vm1: {state: running, restarts: 0}
    vm2: {state: running, restarts: 0}
    vm3: {state: running, restarts: 0}
