# The two rules make one group, and node3 has no room for it.
name: two VMs come together although a third that belongs with one of them cannot move
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, memory: 6GiB}
vms:
  - {name: app, owner: node1}
  - {name: cache, owner: node2}
  - {name: dongle, owner: node3, liveMigratable: false}
rules:
  - {type: together, vms: [app, cache]}
  - {type: together, vms: [app, dongle]}
until: 30m
expect:
  together: [[app, cache]]
  vms: {dongle: {node: node3, restarts: 0}}
