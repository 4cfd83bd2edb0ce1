# The record follows the copy, because the report from the VM's new host is late. The original must not be turned off.
name: a restored copy starts before a move by hand is reported
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
vms: [{name: db, owner: node5}]
timeline:
  - {at: 9s, link: {from: node2, to: node3, up: false}}
  - {at: 9s, moveByHand: {vm: db, to: node2}}
  - {at: 11s, copy: {vm: db, node: node4}}
  - {at: 11s, runCopy: {vm: db, node: node4, on: true}}
  - {at: 15s, heal: {}}
repairAt: 60s
expect:
  vms: {db: {node: node2, state: running, restarts: 0}}
