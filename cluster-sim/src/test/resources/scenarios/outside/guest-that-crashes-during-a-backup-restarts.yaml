name: a guest that crashes during a backup restarts
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 20s, backup: {vm: erp, for: 1h}}
  - {at: 60s, crash: {vm: erp}}
until: 90s
expect:
  vms: {erp: {node: node1, state: running, restarts: 1}}
