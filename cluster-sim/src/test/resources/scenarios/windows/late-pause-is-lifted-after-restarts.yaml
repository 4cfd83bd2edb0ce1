name: a pause that takes effect after the resume is lifted, although every agent has restarted
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node2}]
timeline:
  - {at: 5s, windowsCall: {node: node1, call: pause, answer: lost, effectAfter: 4m}}
  - {at: 20s, drain: {node: node1}}
  - {at: 30s, process: {node: node1, action: restart}}
  - {at: 90s, resume: {node: node1, failback: immediate}}
  - {at: 150s, process: {node: node1, action: restart}}
  - {at: 180s, process: {node: node2, action: restart}}
  - {at: 210s, process: {node: node3, action: restart}}
until: 6m
expect:
  vms: {sql: {state: running, restarts: 0}}
  windowsNodes: {node1: up}
