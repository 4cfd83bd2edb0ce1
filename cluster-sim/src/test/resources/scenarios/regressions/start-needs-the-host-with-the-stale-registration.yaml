name: an administrator starts a VM whose only host has a stale registration with a checkpoint
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node2, share: vms}
  - {name: web, owner: node2, share: vms, care: moved}
timeline:
  - {at: 20s, files: {vm: db, action: rehearse}}
  - {at: 30s, files: {vm: db, action: checkpoint}}
  - {at: 60s, network: {node: node2, up: false}}
  - {at: 100s, network: {node: node2, up: true}}
  - {at: 4m, stop: {vm: db}}
  - {at: 5m, power: {node: node1, on: false}}
  - {at: 6m, start: {vm: db}}
until: 9m
expect:
  vms: {db: {state: running, node: node2}, web: {restarts: 0}}
