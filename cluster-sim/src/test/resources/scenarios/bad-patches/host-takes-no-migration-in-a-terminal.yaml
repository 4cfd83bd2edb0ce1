name: an update that a terminal leads stops at a host to which no VM can return
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 10s, badPatch: {effect: no-migration}}
  - {at: 20s, maintenance: {limit: 3m, maxFailures: 0}}
until: 8m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
  vms:
    vm2: {node: node2, state: running, restarts: 0}
    vm3: {node: node3, state: running, restarts: 0}
