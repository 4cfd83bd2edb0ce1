# Nobody can record the copy before the owner returns, so the owner has to ask.
name: a copy that is restored without a quorum blocks the original
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 30s, power: {node: node3, on: false}}
  - {at: 50s, copy: {vm: db, node: node2}}
  - {at: 55s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 70s, power: {node: node1, on: true}}
until: 160s
expect:
  vms: {db: {state: waiting, restarts: 0}}
