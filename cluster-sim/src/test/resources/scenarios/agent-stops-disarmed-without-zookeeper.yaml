# The record still relies on the lease, so the guest must be paused before it fails over.
name: agent stops disarmed without zookeeper
nodes: {count: 3, fencing: device}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 10s, disarm: {}}
  - {at: 15s, coordinationLink: {node: node1, up: false}}
  - {at: 20s, process: {node: node1, action: stop}}
  - {at: 40s, arm: {}}
until: 3m
expect:
  vms: {a: {state: running, restarts: 1}}
