name: an original that ran last survives a reboot
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 10s, copy: {vm: erp, node: node2, replica: true}}
  - {at: 40s, runCopy: {vm: erp, node: node2, on: true}}
  - {at: 60s, runCopy: {vm: erp, node: node2, on: false}}
  - {at: 80s, reboot: {node: node1}}
until: 240s
expect:
  vms: {erp: {node: node1, state: running}}
