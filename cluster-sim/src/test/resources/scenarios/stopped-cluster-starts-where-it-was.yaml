name: a stopped cluster starts by itself when the power is back, and each VM where it was
nodes: {count: 3}
vms:
  - {name: dc, owner: node1, readyAfter: 20s}
  - {name: app, owner: node2, startAfter: [dc]}
  - {name: web, owner: node3, priority: low}
timeline:
  - {at: 30s, stopCluster: {}}
  - {at: 60s, shutdown: [{node: node1}, {node: node2}, {node: node3}]}
  - {at: 600s, power: [{node: node2, on: true}, {node: node3, on: true}]}
  - {at: 660s, power: {node: node1, on: true}}
until: 800s
expect:
  vms:
    dc: {node: node1, state: running, restarts: 1, migrations: 0}
    app: {node: node2, state: running, restarts: 1, migrations: 0}
    web: {node: node3, state: running, restarts: 1, migrations: 0}
