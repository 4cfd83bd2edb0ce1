# The watchdog process casts the only vote.
name: agent of the only voter crashes
nodes: {count: 1}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
timeline:
  - {at: 30s, process: {node: node1, action: kill}}
  - {at: 70s, process: {node: node1, action: restart}}
until: 5m
expect:
  vms:
    vm1: {state: running, node: node1, restarts: 0}
  maxOutage: {vm1: 0s}
