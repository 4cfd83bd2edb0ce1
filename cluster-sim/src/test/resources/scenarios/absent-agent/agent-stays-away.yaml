# The VM fails over after the minute and one lease.
name: agent stays away
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 30s, process: {node: node2, action: kill}}
until: 125s
expect:
  vms:
    vm2: {state: running, node: [node1, node3], restarts: 1}
