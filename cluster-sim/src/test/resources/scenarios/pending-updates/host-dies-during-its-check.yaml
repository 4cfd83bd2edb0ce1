name: a host that dies during its check does not count as up to date
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 15s, updateCheck: {node: node1, finds: hangs}}
  - {at: 10s, badPatch: {effect: no-start}}
  - {at: 20s, startMaintenance: {limit: 3m}}
  - {at: 24s, updateCheck: {node: node1, finds: none}}
  - {at: 25s, power: {node: node1, on: false}}
until: 6m
expect:
  update: {done: [], failed: [node1], patched: []}
