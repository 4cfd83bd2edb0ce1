name: an original stays off if the copy ran last
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 10s, copy: {vm: erp, node: node2, replica: true}}
  - {at: 40s, runCopy: {vm: erp, node: node2, on: true}}
  - {at: 50s, crash: {vm: erp}}
  - {at: 70s, runCopy: {vm: erp, node: node2, on: false}}
until: 130s
expect:
  vms: {erp: {state: waiting, restarts: 0}}
