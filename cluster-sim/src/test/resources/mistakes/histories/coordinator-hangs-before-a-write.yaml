name: each coordinator hangs before its first write
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, freezeBeforeWrite: [{node: node1, for: 12s}, {node: node2, for: 12s}, {node: node3, for: 12s}], migrate: {vm: db, to: node2}}
  - {at: 50s, expireSession: {node: node1}}
  - {at: 55s, expireSession: {node: node2}}
  - {at: 60s, expireSession: {node: node3}}
repairAt: 70s
