# The record then names the VM's own folder, and the only definition is in the failover's folder again.
name: a VM starts after a rollback to between its failover and its move home
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, possibleOwners: [node1, node2]}
timeline:
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 40s, files: {vm: db, action: snapshot}}
  - {at: 45s, files: {vm: db, action: move-home}}
  - {at: 60s, stop: {vm: db}}
  - {at: 70s, files: {vm: db, action: roll-back}}
  - {at: 75s, start: {vm: db}}
until: 130s
expect:
  vms: {db: {node: node2, state: running}}
