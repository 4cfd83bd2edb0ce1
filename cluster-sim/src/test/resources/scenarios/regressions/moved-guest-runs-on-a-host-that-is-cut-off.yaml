# The new host is cut off before it can report the guest. The time until its lease ends is no downtime.
name: a guest that was moved by hand counts as running on a host that is then cut off
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node2}
timeline:
  - {at: 60s, moveByHand: {vm: web, to: node1}}
  - {at: 63s, network: {node: node1, up: false}}
  - {at: 243s, network: {node: node1, up: true}}
until: 400s
expect:
  vms: {web: {state: running}}
