# The new coordinator has not seen slow start. Its node says that it is not ready yet.
name: the start order holds when the coordinator changes
nodes: {count: 3}
vms:
  - {name: slow, owner: node1, readyAfter: 30m}
  - {name: after-slow, owner: node2, startAfter: slow}
timeline:
  - {at: 30s, crash: [{vm: slow}]}
  - {at: 60s, crash: [{vm: after-slow}]}
  - {at: 90s, leaderChange: {}}
until: 200s
expect:
  vms:
    slow: {node: node1, state: running}
    after-slow: {node: node2, state: waiting}
