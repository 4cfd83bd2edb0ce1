name: a host whose turn was cancelled during its reboot is still tried
registrations: true
atomicSwitchOver: true
nodes: {count: 3}
vms:
  - {name: a, owner: node1, share: vms}
  - {name: b, owner: node2, share: vms, memory: 2GiB}
  - {name: c, owner: node3, share: vms, memory: 1GiB}
timeline:
  - {at: 1s, updateTimes: {update: 10s, reboot: 1m}}
  - {at: 5s, badPatch: {effect: no-migration}}
  - {at: 10s, startMaintenance: {}}
  - {at: 70s, cancelMaintenance: {}}
  - {at: 4m, startMaintenance: {}}
until: 7m
expect:
  update: {patched: [node1]}
