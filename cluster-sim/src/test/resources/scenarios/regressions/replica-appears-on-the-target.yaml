# The memory that node2 keeps for db excused what node2 lacks, so db was given to it and back without end.
name: a quick move gives up a target that has got a replica
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 30s, migrate: {vm: db, to: node2, type: quick}}
  - {at: 30.03s, copy: {vm: db, node: node2, replica: true}}
until: 60s
expect:
  vms: {db: {state: running}}
