# The switch is away for two minutes. After the work, a failed host is fenced as quickly as before.
name: work on a switch is tolerated for a given time
nodes: {count: 3}
vms:
  - {name: a, owner: node1}
  - {name: b, owner: node2}
timeline:
  - {at: 20s, disarm: {for: 3m, tolerate: 150s}}
  - {at: 30s, partition: {groups: [[node1], [node2], [node3]]}}
  - {at: 150s, heal: {}}
  - {at: 400s, power: {node: node2, on: false}}
until: 460s
expect:
  vms: {a: {state: running, restarts: 0}, b: {state: running, restarts: 1}}
  maxOutage: {a: 0s, b: 20s}
