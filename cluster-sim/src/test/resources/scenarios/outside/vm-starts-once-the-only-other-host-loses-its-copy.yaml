# The copy has the VM's identifier, so its host cannot take the VM before it is removed.
name: a VM whose host has died starts once a restored backup is removed from the only other host
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: erp, owner: node1, share: vms}
timeline:
  - {at: 20s, copy: {vm: erp, node: node2}}
  - {at: 40s, power: {node: node1, on: false}}
  - {at: 100s, removeCopy: {vm: erp, node: node2}}
until: 3m
expect:
  vms: {erp: {node: node2, state: running, restarts: 1}}
