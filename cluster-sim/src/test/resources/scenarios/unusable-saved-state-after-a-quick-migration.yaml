name: a VM returns to the host that can restore its saved state
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, possibleOwners: [node1, node2]}
faults:
  - {vm: vm1, restoreFails: 99, onlyOn: [node2]}
timeline:
  - {at: 10s, migrate: {vm: vm1, to: node2, type: quick}}
until: 180s
expect:
  vms: {vm1: {state: running, node: node1, restarts: 0}}
