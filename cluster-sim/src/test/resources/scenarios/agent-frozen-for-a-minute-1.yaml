# The watchdog process cannot renew the lease, and so acts in its place: one copy at any time.
name: an agent is frozen for a minute
nodes: {count: 3, memory: 64GiB, cpus: 16}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, renewals: {node: node2, up: false}, process: {node: node2, action: freeze}}
  - {at: 120s, renewals: {node: node2, up: true}, process: {node: node2, action: thaw}}
until: 400s
expect:
  vms: {vm1: {node: [node1, node2, node3], state: running, restarts: 1}}
