# The record still has the person's save when the host saves the VM again, now for its lease.
name: a saved VM is started by hand while its host has no lease
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: vm1, owner: node1}]
timeline:
  - {at: 10s, byHand: {vm: vm1, action: save}}
  - {at: 20s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 40s, byHand: {vm: vm1, action: start}}
  - {at: 80s, heal: {}}
until: 4m
expect:
  vms: {vm1: {node: node1, state: running, restarts: 0}}
