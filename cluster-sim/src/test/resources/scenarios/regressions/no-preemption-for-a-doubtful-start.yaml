# db has left a stale registration on node2, so a start there is likely to fail. web was shut down for it, took its
# place again, and was shut down again.
name: no VM is shut down for a start that is likely to fail
nodes:
  - {name: node1, memory: 5GiB}
  - {name: node2, memory: 5GiB}
  - {name: node3, witness: true}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms, placement.preempt: true}
vms:
  - {name: db, memory: 4GiB, priority: high, owner: node2}
  - {name: web, memory: 2GiB, priority: low, owner: node1}
timeline:
  - {at: 10s, power: {node: node2, on: false}, fileFault: {vm: db, after: 0, kind: full, for: 10m}}
  - {at: 70s, power: {node: node2, on: true}}
  - {at: 150s, power: {node: node1, on: false}}
until: 240s
expect:
  vms:
    web: {state: running, node: node2, restarts: 1}
