name: an update that a terminal leads stops at a host that stays out of its Windows cluster
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 10s, badPatch: {effect: no-cluster-service}}
  - {at: 20s, maintenance: {limit: 3m, maxFailures: 0}}
until: 8m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
  vms:
    web: {node: node2, state: running, restarts: 0}
    mail: {node: node3, state: running, restarts: 0}
  windowsNodes: {node1: down, node2: up, node3: up}
