# The agent of node2 hangs between its claim and the import. Its successor finds only the copy.
name: a restored copy on a failover's target is not taken for the VM
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1}
  - {name: web, owner: node3}
timeline:
  - {at: 20s, freezeBeforeCall: {node: node2, for: 1m}, power: {node: node1, on: false}}
  - {at: 45s, copy: {vm: db, node: node2}}
  - {at: 46s, runCopy: {vm: db, node: node2, on: true}}
until: 2m
expect:
  vms: {db: {state: waiting}}
