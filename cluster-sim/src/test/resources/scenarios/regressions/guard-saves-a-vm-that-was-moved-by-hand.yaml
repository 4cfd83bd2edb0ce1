# The switch fails before the record has followed the move. The guard's save must not pass for a person's.
name: the guard saves a VM that was just moved by hand
seed: 699612
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.blip: 10s}
vms: [{name: vm1, owner: node1}]
timeline:
  - {at: 60s, moveByHand: {vm: vm1, to: node3}}
  - {at: 63s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 153s, heal: {}}
until: 5m
expect:
  vms: {vm1: {node: node3, state: running, restarts: 0}}
