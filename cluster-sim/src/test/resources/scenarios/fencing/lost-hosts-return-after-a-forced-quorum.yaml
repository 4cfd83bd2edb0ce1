# They reach each other and the share, but not the survivor. It has started db, and has run web all along.
name: hosts that return after a forced quorum take none of the survivor's VMs
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 6s}
vms:
  - {name: db, owner: node1, share: vms}
  - {name: web, owner: node3, share: vms}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, power: [{node: node1, on: false}, {node: node2, on: false}]}
  - {at: 90s, forceQuorum: {node: node3}}
  - {at: 4m, partition: {groups: [[node1, node2], [node3]]}}
  - {at: 4m, power: [{node: node1, on: true}, {node: node2, on: true}]}
  - {at: 6m, heal: {}}
until: 8m
expect:
  vms: {db: {node: node3, state: running, restarts: 1}, web: {node: node3, state: running}}
