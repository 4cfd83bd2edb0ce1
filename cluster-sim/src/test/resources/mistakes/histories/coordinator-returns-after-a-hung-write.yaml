name: a coordinator hangs before a write, loses its office, and later gets it back
seed: 2
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
  - {name: web, owner: node2}
timeline:
  - {at: 5s, freezeBeforeWrite: {node: node1, for: 15s}, stop: {vm: web}}
  - {at: 30s, expireSession: {node: node2}}
  - {at: 35s, expireSession: {node: node3}}
  - {at: 45s, power: {node: node3, on: false}}
repairAt: 50s
