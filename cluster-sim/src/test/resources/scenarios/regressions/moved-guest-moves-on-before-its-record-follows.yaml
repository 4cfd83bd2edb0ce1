# No record ever gives the guest to node1, and it has left that host when the coordinator reads the log. It was never down.
name: a guest that is moved by hand twice counts as running on the host in between
nodes: {count: 4}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node2}
timeline:
  - {at: 60s, moveByHand: {vm: web, to: node1}}
  - {at: 60s, coordinationLink: {node: node1, up: false}}
  - {at: 100s, moveByHand: {vm: web, to: node3}}
  - {at: 120s, coordinationLink: {node: node1, up: true}}
until: 300s
expect:
  vms: {web: {state: running}}
