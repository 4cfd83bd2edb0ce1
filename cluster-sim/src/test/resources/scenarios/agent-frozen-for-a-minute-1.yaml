# The guard acts in its place: one copy at any time.
name: an agent is frozen for a minute
nodes: {count: 3, memory: 64GiB, cpus: 16}
featureLevel: newest
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
watchdogRenews: false
timeline:
  - {at: 60s, process: {node: node2, action: freeze}}
  - {at: 120s, process: {node: node2, action: thaw}}
until: 400s
expect:
  vms: {vm1: {node: [node1, node2, node3], state: running, restarts: 1}}
