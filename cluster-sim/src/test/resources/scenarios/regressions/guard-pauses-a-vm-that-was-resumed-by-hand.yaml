# Somebody resumes a VM on a host without a lease. The guard pauses it before the agent has seen it run.
name: the guard pauses a VM that was resumed by hand
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms: [{name: vm1, owner: node1}]
timeline:
  - {at: 10s, byHand: {vm: vm1, action: pause}}
  - {at: 20s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 25s, process: {node: node1, action: freeze}}
  - {at: 25.1s, byHand: {vm: vm1, action: start}}
  - {at: 26s, process: {node: node1, action: thaw}}
  - {at: 27s, heal: {}}
until: 4m
expect:
  vms: {vm1: {node: node1, state: running, restarts: 0}}
