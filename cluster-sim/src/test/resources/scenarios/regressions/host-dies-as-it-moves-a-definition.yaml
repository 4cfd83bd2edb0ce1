# The owner moves the definition away from a stale registration, and loses power before it has recorded that.
name: a host dies between moving a definition and recording that
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1, possibleOwners: [node1, node2]}
timeline:
  - {at: 30s, power: {node: node1, on: false}, fileFault: {vm: db, after: 0, kind: full, for: 25s}}
  - {at: 58s, disarm: {}}
  - {at: 60s, power: {node: node1, on: true}}
  - {at: 100s, set: {vm: db, care: moved}}
  - {at: 120s, arm: {}}
  - {at: 124s, coordinationLink: {node: node2, up: false}}
  - {at: 128s, power: {node: node2, on: false}, coordinationLink: {node: node2, up: true}}
  - {at: 140s, power: {node: node2, on: true}}
until: 240s
expect:
  vms: {db: {node: node2, state: running, restarts: 2}}
