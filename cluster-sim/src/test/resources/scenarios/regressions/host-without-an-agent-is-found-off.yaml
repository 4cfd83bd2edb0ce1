# The host is fenced by its lease while its VM runs on, and loses power only later.
name: host without an agent is found off
nodes: {count: 3, fencing: device}
settings: {lease.duration: 3500ms}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 10s, disarm: {}}
  - {at: 20s, process: {node: node1, action: stop}}
  - {at: 30s, arm: {}}
  - {at: 2m, power: {node: node1, on: false}}
until: 3m
expect:
  vms: {a: {state: running, restarts: 1}}
  maxOutage: {a: 15s}
