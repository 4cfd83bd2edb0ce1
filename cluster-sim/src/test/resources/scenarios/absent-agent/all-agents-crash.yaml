# No voter answers, so the guests are paused. They resume, although one agent is late.
name: all agents crash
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
  - {at: 30s, process: {node: node3, action: kill}}
  - {at: 60s, process: {node: node1, action: restart}}
  - {at: 60s, process: {node: node2, action: restart}}
  - {at: 88s, process: {node: node3, action: restart}}
until: 5m
expect:
  vms:
    vm1: {state: running, restarts: 0}
    vm2: {state: running, restarts: 0}
    vm3: {state: running, restarts: 0}
