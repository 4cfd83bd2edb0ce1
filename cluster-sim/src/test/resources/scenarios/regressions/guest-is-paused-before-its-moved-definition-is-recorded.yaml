# The owner moves the definition while it cannot write records. Its next agent finds the guest paused for the lease.
name: a paused guest keeps its memory although its record names an earlier definition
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
  - {at: 120s, arm: {}}
  - {at: 124s, coordinationLink: {node: node2, up: false}}
  - {at: 128s, coordination: {up: false}, process: {node: node2, action: kill}}
  - {at: 132s, process: {node: node2, action: restart}}
  - {at: 150s, coordination: {up: true}, coordinationLink: {node: node2, up: true}}
until: 240s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
