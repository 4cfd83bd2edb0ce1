# A Windows cluster or an administrator moves other VMs, first on the drained host and then on the only other one.
name: a drain waits for the migration slots that others have taken
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node1, possibleOwners: "node1,node2"}
timeline:
  - {at: 30s, otherMoves: {node: node1, for: 5m}}
  - {at: 40s, drain: {node: node1}}
  - {at: 5m, otherMoves: {node: node2, for: 5m}}
until: 12m
expect:
  vms:
    web: {node: node2, state: running, restarts: 0, migrations: 1}
