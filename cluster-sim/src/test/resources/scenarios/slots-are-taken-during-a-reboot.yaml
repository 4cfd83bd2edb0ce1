# The slots of node1 are free after a minute. Those of node2 stay taken for longer than a shutdown can wait, so its
# VM is saved and restored elsewhere.
name: a host's shutdown waits for a migration slot as long as it can
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: lucky, owner: node1, possibleOwners: "node1,node3"}
  - {name: late, owner: node2}
timeline:
  - {at: 30s, otherMoves: [{node: node1, for: 1m}, {node: node2, for: 60m}]}
  - {at: 40s, reboot: {node: node1}}
  - {at: 10m, reboot: {node: node2}}
# Six minutes and ten seconds after the second shutdown has begun.
until: 970s
expect:
  vms:
    lucky: {node: node1, state: running, restarts: 0, migrations: 2}
    late: {node: [node1, node3], state: running, restarts: 0, migrations: 1}
