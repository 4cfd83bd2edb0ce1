name: an update still waits for a VM to be ready when its agent has restarted
nodes: {count: 3, disk: 100GiB}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, localDisk: 20GiB, liveMigratable: false, readyAfter: 2m}
timeline:
  - {at: 20s, startMaintenance: {immovable: shut-down}}
  - {at: 90s, process: {node: node1, action: restart}}
until: 8m
expect:
  update: {done: [node1, node2, node3]}
