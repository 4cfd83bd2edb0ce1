# Each watchdog process has its own host's vote and that of the third.
name: two of three agents crash
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 30s, process: {node: node1, action: kill}}
  - {at: 30s, process: {node: node2, action: kill}}
  - {at: 70s, process: {node: node1, action: restart}}
  - {at: 70s, process: {node: node2, action: restart}}
until: 5m
expect:
  vms:
    vm1: {state: running, node: node1, restarts: 0}
    vm2: {state: running, node: node2, restarts: 0}
    vm3: {state: running, restarts: 0}
  maxOutage: {vm1: 0s, vm2: 0s}
