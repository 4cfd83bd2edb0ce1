# Each host removes its registration when it returns, and so can take the VM the next time.
name: two hosts die in turn, and the file server keeps their files open
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3, witness: true}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 1s, fileServer: {keeps: 1m}}
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 120s, power: {node: node1, on: true}}
  - {at: 180s, power: {node: node2, on: false}}
  - {at: 270s, power: {node: node2, on: true}}
  - {at: 330s, renewals: {node: node1, up: false}, process: {node: node1, action: freeze}}
  - {at: 420s, renewals: {node: node1, up: true}, process: {node: node1, action: restart}}
  - {at: 480s, migrate: {vm: db, to: node1}}
until: 520s
expect:
  vms: {db: {node: node1, state: running, restarts: 3}}
