name: a resume that takes effect after the next drain does not open the drained node
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: sql, owner: node1, monitored: true}, {name: web, owner: node2}]
timeline:
  - {at: 5s, windowsCall: {node: node1, call: resume, answer: lost, effectAfter: 2m}}
  - {at: 20s, drain: {node: node1}}
  - {at: 50s, resume: {node: node1, failback: immediate}}
  - {at: 130s, drain: {node: node1}}
until: 5m
expect:
  windowsNodes: {node1: drained}
