name: an update that the cluster leads stops at a host whose local VMs do not start
nodes: {count: 3, disk: 100GiB}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, localDisk: 20GiB, liveMigratable: false}
  - {name: vm2, owner: node2, localDisk: 20GiB, liveMigratable: false}
  - {name: vm3, owner: node3, localDisk: 20GiB, liveMigratable: false}
timeline:
  - {at: 10s, badPatch: {effect: no-start}}
  - {at: 20s, startMaintenance: {limit: 3m, immovable: shut-down}}
until: 8m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
  vms:
    vm2: {node: node2, state: running, restarts: 0}
    vm3: {node: node3, state: running, restarts: 0}
