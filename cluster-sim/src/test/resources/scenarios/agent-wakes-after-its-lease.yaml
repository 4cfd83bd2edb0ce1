name: an agent that wakes just after its lease resumes what its guard has paused
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: a, owner: node2}
timeline:
  - {at: 30s, renewals: {node: node2, up: false}, process: {node: node2, action: freeze}}
  - {at: 34s, renewals: {node: node2, up: true}, process: {node: node2, action: thaw}}
until: 90s
expect:
  fenced: []
  vms: {a: {node: [node2], state: running, restarts: 0}}
