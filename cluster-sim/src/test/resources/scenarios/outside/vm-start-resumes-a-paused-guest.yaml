name: vm start resumes a paused guest
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 60s, byHand: {vm: erp, action: pause}}
  - {at: 80s, start: {vm: erp}}
until: 90s
expect:
  vms: {erp: {node: node1, state: running, restarts: 0}}
