# The coordinator cannot know of the stop, so it takes the renewals of the watchdog process to prevent fencing.
name: stop is not recorded
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 30s, coordinationLink: {node: node2, up: false}}
  - {at: 35s, process: {node: node2, action: stop}}
  - {at: 80s, process: {node: node2, action: restart}}
  - {at: 200s, coordinationLink: {node: node2, up: true}}
until: 5m
expect:
  vms:
    vm2: {state: running, node: node2, restarts: 0}
  maxOutage: {vm2: 0s}
