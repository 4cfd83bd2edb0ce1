name: a conflict of a migration-only VM is withdrawn
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data, care: moved}
timeline:
  - {at: 10s, copy: {vm: erp, node: node2}}
  - {at: 40s, process: {node: node1, action: stop}}
  - {at: 45s, runCopy: {vm: erp, node: node2, on: true}}
  - {at: 80s, process: {node: node1, action: restart}}
  - {at: 120s, crash: {vm: erp}}
until: 150s
expect:
  vms: {erp: {node: node1, state: running, restarts: 1}}
