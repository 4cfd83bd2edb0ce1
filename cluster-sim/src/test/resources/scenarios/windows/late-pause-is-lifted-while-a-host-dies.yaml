name: a pause that takes effect after the resume is lifted, although another host has just died
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node2}]
timeline:
  - {at: 5s, windowsCall: {node: node1, call: pause, answer: lost, effectAfter: 100s}}
  - {at: 20s, drain: {node: node1}}
  - {at: 30s, resume: {node: node1}}
  - {at: 118s, power: {node: node3, on: false}}
until: 5m
expect:
  windowsNodes: {node1: up}
