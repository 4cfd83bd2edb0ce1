# No long promise outlasts the return of the agent.
name: power fails after a crash
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 30s, process: {node: node2, action: kill}}
  - {at: 45s, process: {node: node2, action: restart}}
  - {at: 52s, power: {node: node2, on: false}}
until: 72s
expect:
  vms:
    vm2: {state: running, node: [node1, node3], restarts: 1}
