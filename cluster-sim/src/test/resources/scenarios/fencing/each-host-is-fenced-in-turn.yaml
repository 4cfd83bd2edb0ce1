# One of them is the coordinator, which lets another node take over first.
name: the fencing device of each host is tested in turn
nodes: {count: 3, fencing: device}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 20s, drain: {node: node1}}
  - {at: 50s, fence: {node: node1}}
  - {at: 70s, power: {node: node1, on: true}}
  - {at: 110s, resume: {node: node1, failback: immediate}}
  - {at: 140s, fence: {node: node2}}
  - {at: 160s, power: {node: node2, on: true}}
  - {at: 210s, fence: {node: node3}}
  - {at: 230s, power: {node: node3, on: true}}
until: 300s
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
  fenced: [node1, node2, node3]
