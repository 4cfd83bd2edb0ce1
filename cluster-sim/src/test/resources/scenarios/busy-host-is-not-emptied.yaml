# Three VMs that fail to arrive on a host, and then run elsewhere, would be evidence against it.
name: a host that has no free migration slot is not taken for a failing one
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {health.emptyAfter: 1m}
vms:
  - {name: resident, owner: node2}
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node1}
  - {name: vm3, owner: node1}
  - {name: vm4, owner: node1}
  - {name: vm5, owner: node1}
  - {name: vm6, owner: node1}
  - {name: vm7, owner: node1}
  - {name: vm8, owner: node1}
timeline:
  - {at: 30s, otherMoves: {node: node2, for: 90s}}
  - {at: 40s, drain: {node: node1}}
until: 8m
expect:
  vms:
    resident: {node: node2, state: running, migrations: 0}
