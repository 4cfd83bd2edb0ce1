name: VMs that a person has saved just before an update hold nothing up, and stay saved
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: lab, owner: node1, share: vms}
  - {name: pinned, owner: node1, share: vms, liveMigratable: false}
  - {name: web, owner: node1, share: vms}
timeline:
  - {at: 10s, updateTimes: {update: 20s, reboot: 60s}}
  - {at: 20s, byHand: {vm: lab, action: save}}
  - {at: 20s, byHand: {vm: pinned, action: save}}
  - {at: 30s, startMaintenance: {}}
until: 12m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms:
    lab: {node: node1, state: saved, restarts: 0}
    pinned: {node: node1, state: saved, restarts: 0}
    web: {node: node1, state: running, restarts: 0}
