name: a dead host's handles are closed, so its VM does not wait for the file server
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 1s, fileServer: {keeps: 40m, closes: true}}
  - {at: 10s, power: {node: node1, on: false}}
until: 30s
expect:
  vms:
    db: {node: node2, state: running, restarts: 1}
