# The hypervisors would finish the move by themselves, and bring the guest to a host whose agent has left as empty.
name: all agents are stopped while a VM moves, and the VM does not notice
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
timeline:
  - {at: 30s, migrate: {vm: vm1, to: node2}}
  - {at: 31s, process: [{node: node1, action: stop}, {node: node2, action: stop}, {node: node3, action: stop}]}
  - {at: 75s, process: [{node: node1, action: restart}, {node: node2, action: restart}, {node: node3, action: restart}]}
until: 150s
expect:
  vms:
    vm1: {state: running, restarts: 0}
  maxOutage: {vm1: 500ms}
