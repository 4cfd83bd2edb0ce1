name: the cluster's own run reboots no host while another is dead, and goes on when that is back
nodes: {count: 3}
vms:
  - {name: web, owner: node1}
  - {name: db, owner: node2}
timeline:
  - {at: 30s, startMaintenance: {}}
  - {at: 32s, power: {node: node3, on: false}}
  - {at: 200s, power: {node: node3, on: true}}
until: 700s
expect:
  vms:
    db: {node: node2, state: running, restarts: 0}
  nodes: {node1: {state: up}, node2: {state: up}, node3: {state: up}}
  maxOutage: {db: 1s}
