name: a patch that breaks only starts stops at the first host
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
until: 5m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
  vms:
    vm1: {state: running, restarts: 0}
    vm2: {state: running, restarts: 0}
    vm3: {state: running, restarts: 0}
