name: checkpoints fail over, and the old host is free once they are deleted
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: db, owner: node1}
  - {name: web, owner: node1}
timeline:
  - {at: 5s, files: {vm: db, action: checkpoint}}
  - {at: 5s, files: {vm: web, action: checkpoint-elsewhere}}
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 35s, power: {node: node1, on: true}}
  # node1 has restarted vmms twice by now. A removal that meets a restart gets no answer, and bars its host for a while.
  - {at: 112s, files: {vm: db, action: delete-checkpoints}}
  - {at: 112s, files: {vm: web, action: delete-checkpoints}}
  - {at: 140s, power: {node: node2, on: false}}
until: 170s
expect:
  vms:
    db: {node: node1, state: running, restarts: 2}
    web: {node: node1, state: running, restarts: 2}
