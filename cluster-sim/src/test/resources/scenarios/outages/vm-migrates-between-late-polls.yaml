name: a VM's live migration that its target reports late is no outage
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
timeline:
  - {at: 25s, slowPolls: {node: node2, by: 4s}}
  - {at: 30s, migrate: {vm: vm1, to: node2}}
  - {at: 90s, slowPolls: {node: node2}}
until: 3m
expect:
  vms: {vm1: {node: node2, state: running, restarts: 0}}
