name: the share answers with an unknown error during a failover
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 3s, power: {node: node3, on: false}, fileFault: {vm: db, kind: unknown, after: 10, for: 2s}}
until: 30s
