# The conflict holds the failover back until an operator chooses.
name: the original fails over once it is kept
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 10s, copy: {vm: db, node: node2, replica: true}}
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 30.2s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 60s, runCopy: {vm: db, node: node2, on: false}}
  - {at: 70s, keep: {vm: db, node: node1}}
until: 110s
expect:
  vms: {db: {node: node3, state: running, restarts: 1}}
