# The copy has run in the original's place, so its second start is no test.
name: a resumed original does not disprove the conflict
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 10s, copy: {vm: erp, node: node2}}
  - {at: 40s, network: {node: node1, up: false}}
  - {at: 41s, runCopy: {vm: erp, node: node2, on: true}}
  - {at: 60s, runCopy: {vm: erp, node: node2, on: false}}
  - {at: 70s, network: {node: node1, up: true}}
  - {at: 110s, runCopy: {vm: erp, node: node2, on: true}}
  - {at: 130s, crash: {vm: erp}}
until: 170s
expect:
  vms: {erp: {state: waiting, restarts: 0}}
