# The copy runs again on a host that nobody hears. When that host returns, the copy blocks the original's start.
name: a working original is not restarted while the host of its conflicting copy is silent
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: db, owner: node1}]
timeline:
  - {at: 10s, copy: {vm: db, node: node2, replica: true}}
  - {at: 15s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 20s, runCopy: {vm: db, node: node2, on: false}}
  - {at: 40s, network: {node: node2, up: false}}
  - {at: 45s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 90s, migrate: {vm: db, type: restart}}
  - {at: 91s, network: {node: node2, up: true}}
until: 3m
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
