# The configuration on record is gone, and the last owner cannot correct the record.
name: a rollback does not bar the only host
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 2s, files: {vm: erp, action: snapshot}}
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 40s, power: {node: node1, on: true}}
  - {at: 120s, power: {node: node2, on: false}}
  - {at: 160s, stop: {vm: erp}}
  - {at: 170s, files: {vm: erp, action: roll-back}}
  - {at: 175s, power: {node: node1, on: false}}
  - {at: 180s, power: {node: node2, on: true}}
  - {at: 330s, start: {vm: erp}}
until: 370s
expect:
  vms: {erp: {node: node2, state: running}}
