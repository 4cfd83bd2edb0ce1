name: after all hosts have shut down at once, a saved VM waits for its host although others have room
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
vms:
  - {name: db, owner: node1, share: vms}
  - {name: web, owner: node2, share: vms}
  - {name: mail, owner: node3, share: vms}
timeline:
  - {at: 20s, shutdown: [{node: node1}, {node: node2}, {node: node3}]}
  - {at: 5m, power: [{node: node1, on: true}, {node: node2, on: true}]}
  - {at: 7m, power: {node: node3, on: true}}
until: 9m
expect:
  vms:
    db: {node: node1, state: running, restarts: 0}
    web: {node: node2, state: running, restarts: 0}
    mail: {node: node3, state: running, restarts: 0}
