name: Drover lifts its own late pause, and leaves the next one, which is a person's
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node2}]
timeline:
  - {at: 5s, windowsCall: {node: node1, call: pause, answer: lost, effectAfter: 50s}}
  - {at: 20s, drain: {node: node1}}
  - {at: 30s, resume: {node: node1}}
  - {at: 2m, windowsPause: {node: node1, paused: true}}
until: 4m
expect:
  nodes: {node1: {state: up}}
  windowsNodes: {node1: drained}
