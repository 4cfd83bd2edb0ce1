name: each dismissal lets a bad patch reach one more host
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
vms:
  - {name: a, owner: node1, share: vms}
  - {name: b, owner: node2, share: vms, memory: 2GiB}
  - {name: c, owner: node3, share: vms, memory: 1GiB}
timeline:
  - {at: 5s, badPatch: {effect: no-migration}}
  - {at: 10s, startMaintenance: {}}
  - {at: 4m, dismissMissedUpdate: {node: node1}}
  - {at: 250s, startMaintenance: {}}
until: 9m
expect:
  update: {patched: [node1, node2]}
