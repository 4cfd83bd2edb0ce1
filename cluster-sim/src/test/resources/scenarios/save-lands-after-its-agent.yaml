# The agent of node1 gives up on a save and restarts. The save takes effect after that, and was taken for a person's.
name: a late save for the lease is undone by the next agent
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
timeline:
  - {at: 20s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 25s, hangNextCall: {node: node1, for: 30s}}
  - {at: 34s, heal: {}}
  - {at: 48s, process: {node: node1, action: restart}}
until: 3m
expect:
  vms: {vm1: {node: node1, state: running, restarts: 0}}
