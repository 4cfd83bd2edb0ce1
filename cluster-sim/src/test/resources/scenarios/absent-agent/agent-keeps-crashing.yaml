# Each agent is back in time, but none stays.
name: agent keeps crashing
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 90s, process: {node: node2, action: kill}}
  - {at: 130s, process: {node: node2, action: restart}}
  - {at: 135s, process: {node: node2, action: kill}}
  - {at: 175s, process: {node: node2, action: restart}}
  - {at: 180s, process: {node: node2, action: kill}}
  - {at: 220s, process: {node: node2, action: restart}}
  - {at: 225s, process: {node: node2, action: kill}}
  - {at: 265s, process: {node: node2, action: restart}}
  - {at: 270s, process: {node: node2, action: kill}}
  - {at: 310s, process: {node: node2, action: restart}}
  - {at: 315s, process: {node: node2, action: kill}}
  - {at: 355s, process: {node: node2, action: restart}}
  - {at: 360s, process: {node: node2, action: kill}}
  - {at: 400s, process: {node: node2, action: restart}}
  - {at: 405s, process: {node: node2, action: kill}}
  - {at: 445s, process: {node: node2, action: restart}}
  - {at: 450s, process: {node: node2, action: kill}}
  - {at: 490s, process: {node: node2, action: restart}}
until: 500s
expect:
  vms:
    vm2: {state: running, node: [node1, node3], restarts: 1}
