name: a host that loses power during its update is tested when it is back
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1, share: vms}
  - {name: vm2, owner: node2, share: vms}
  - {name: vm3, owner: node3, share: vms}
timeline:
  - {at: 10s, badPatch: {effect: no-start}}
  - {at: 10s, updateTimes: {update: 30s, reboot: 5s}}
  - {at: 15s, ambush: {when: updating, then: [{at: 5s, power: {node: node1, on: false}}, {at: 30s, power: {node: node1, on: true}}]}}
  - {at: 20s, startMaintenance: {limit: 5m}}
until: 10m
expect:
  update: {done: [], failed: [node1], patched: [node1]}
