# A failover of a replica is never a test, even while the original runs.
name: a crashed VM is not restarted beside its promoted replica
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 10s, copy: {vm: db, node: node2, replica: true}}
  - {at: 30s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 45s, crash: {vm: db}}
until: 70s
expect:
  vms: {db: {state: waiting, restarts: 0}}
