# Only the shared storage joins the hosts, and nobody saves the guest: its agent hangs.
name: a guard turns a paused guest off when its new owner asks for the disks
nodes: {count: 3}
vms:
  - {name: web, owner: node2}
timeline:
  - {at: 20s, process: {node: node2, action: freeze}, network: {node: node2, up: false}}
until: 2m
expect:
  vms: {web: {state: running, node: [node1, node3], restarts: 1}}
  maxOutage: {web: 20s}
