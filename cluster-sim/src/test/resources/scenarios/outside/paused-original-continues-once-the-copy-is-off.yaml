name: a paused original continues once the copy is off
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms, failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 10s, copy: {vm: erp, node: node2}}
  - {at: 40s, network: {node: node1, up: false}}
  - {at: 41s, runCopy: {vm: erp, node: node2, on: true}}
  - {at: 45s, network: {node: node1, up: true}}
  - {at: 100s, runCopy: {vm: erp, node: node2, on: false}}
until: 120s
expect:
  vms: {erp: {node: node1, state: running, restarts: 0}}
