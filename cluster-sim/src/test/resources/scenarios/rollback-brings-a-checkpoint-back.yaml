# Removing the registration could merge that checkpoint, so only a host that has passed a rehearsal may do it.
name: a VM starts after a rollback that undoes a restore and brings a checkpoint back
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1, possibleOwners: [node1, node2]}
timeline:
  - {at: 2s, files: {vm: db, action: rehearse}}
  - {at: 5s, files: {vm: db, action: checkpoint}}
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 40s, files: {vm: db, action: snapshot}}
  - {at: 45s, stop: {vm: db}}
  - {at: 55s, files: {vm: db, action: restore}}
  - {at: 70s, files: {vm: db, action: roll-back}}
  - {at: 75s, start: {vm: db}}
until: 130s
expect:
  vms: {db: {node: node2, state: running}}
