name: an original that ran last fails over
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 10s, copy: {vm: erp, node: node2, replica: true}}
  - {at: 40s, runCopy: {vm: erp, node: node2, on: true}}
  - {at: 60s, runCopy: {vm: erp, node: node2, on: false}}
  - {at: 80s, power: {node: node1, on: false}}
until: 130s
expect:
  vms: {erp: {node: node3, state: running, restarts: 1}}
