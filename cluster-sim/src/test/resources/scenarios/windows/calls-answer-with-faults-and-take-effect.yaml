name: an update succeeds although its calls are answered with a fault, or not at all
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node2}]
timeline:
  - {at: 5s, windowsCall: {node: node1, call: pause, answer: fault}}
  - {at: 5s, windowsCall: {node: node1, call: resume, answer: fault, effectAfter: 8s}}
  - {at: 5s, windowsCall: {node: node2, call: pause, answer: lost}}
  - {at: 5s, windowsCall: {node: node2, call: resume, answer: ignored}}
  - {at: 5s, windowsCall: {node: node3, call: pause, answer: ignored}}
  - {at: 5s, windowsCall: {node: node3, call: resume, answer: dropped}}
  - {at: 20s, startMaintenance: {limit: 5m}}
until: 15m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}}
  windowsNodes: {node1: up, node2: up, node3: up}
