# The copies have the VM's identifier. Their hosts cannot take the VM, although it prefers them.
name: a replica and a restored backup are left alone
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1, preferredOwners: [node2, node3, node4], maxRelocates: 1}
timeline:
  - {at: 30s, copy: [{vm: db, node: node2, replica: true}, {vm: db, node: node3}]}
  - {at: 90s, power: {node: node1, on: false}}
until: 300s
expect:
  vms: {db: {node: node4, state: running, restarts: 1}}
  maxOutage: {db: 10s}
