name: an update waits for the VMs of each host to be ready, and their downtime is planned
nodes: {count: 3, disk: 100GiB}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, localDisk: 20GiB, liveMigratable: false, readyAfter: 1m}
  - {name: vm2, owner: node2, localDisk: 20GiB, liveMigratable: false, readyAfter: 1m}
  - {name: vm3, owner: node3, localDisk: 20GiB, liveMigratable: false, readyAfter: 1m}
timeline:
  - {at: 20s, startMaintenance: {immovable: shut-down}}
until: 10m
expect:
  update: {done: [node1, node2, node3]}
