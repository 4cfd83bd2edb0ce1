# The agent wakes after its own count of the lease has run out, and goes by that of the watchdog process.
name: hung agent continues
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 30s, process: {node: node2, action: freeze}}
  - {at: 55s, process: {node: node2, action: thaw}}
until: 5m
expect:
  vms:
    vm2: {state: running, node: node2, restarts: 0}
  maxOutage: {vm2: 0s}
