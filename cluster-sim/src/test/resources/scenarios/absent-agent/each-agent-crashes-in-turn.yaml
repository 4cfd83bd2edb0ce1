# Each agent, and so the coordinator too, is away for almost a minute.
name: each agent crashes in turn
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 30s, process: {node: node1, action: kill}}
  - {at: 88s, process: {node: node1, action: restart}}
  - {at: 110s, process: {node: node2, action: kill}}
  - {at: 168s, process: {node: node2, action: restart}}
  - {at: 190s, process: {node: node3, action: kill}}
  - {at: 248s, process: {node: node3, action: restart}}
until: 5m
expect:
  vms:
    vm1: {state: running, node: node1, restarts: 0}
    vm2: {state: running, node: node2, restarts: 0}
    vm3: {state: running, node: node3, restarts: 0}
  maxOutage: {vm1: 0s, vm2: 0s, vm3: 0s}
