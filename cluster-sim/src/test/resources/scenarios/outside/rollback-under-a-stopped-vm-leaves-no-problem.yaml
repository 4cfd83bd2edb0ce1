# The rollback makes node1's stale registration the current one, and no start finds that out.
name: a rollback under a stopped VM leaves no problem
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 2s, files: {vm: erp, action: snapshot}}
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 60s, stop: {vm: erp}}
  - {at: 70s, files: {vm: erp, action: roll-back}}
  - {at: 80s, power: {node: node1, on: true}}
repairAt: 130s
