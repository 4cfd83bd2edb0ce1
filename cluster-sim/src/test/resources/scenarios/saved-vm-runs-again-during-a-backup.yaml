# The record must not say "saved" until the second backup ends, or the VM would stay with its dead host.
name: a saved VM is started while it is backed up, and fails over
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
timeline:
  - {at: 60s, backup: {vm: vm1, for: 30s, saves: true}}
  - {at: 63s, backup: {vm: vm1, for: 15m}}
  - {at: 8m, power: {node: node1, on: false}}
until: 15m
expect:
  vms:
    vm1: {node: [node2, node3], state: running}
