name: an agent that wakes just after its lease resumes what its guard has paused
nodes: {count: 3}
featureLevel: newest
vms:
  - {name: a, owner: node2}
watchdogRenews: false
timeline:
  - {at: 30s, process: {node: node2, action: freeze}}
  - {at: 34s, process: {node: node2, action: thaw}}
until: 90s
expect:
  fenced: []
  vms: {a: {node: [node2], state: running, restarts: 0}}
