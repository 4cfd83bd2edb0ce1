name: the watchdog process dies
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, loseGuard: {node: node3}}
repairAt: 10s
