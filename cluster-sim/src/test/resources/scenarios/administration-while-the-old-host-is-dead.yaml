name: VMs are restored, rolled back and moved home while the old host is dead, and fail over twice more
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {failover.quarantineAfter: 0}
vms:
  - {name: restored, owner: node1}
  - {name: rolled, owner: node1}
  - {name: moved, owner: node1}
  - {name: moved-off, owner: node1}
timeline:
  - {at: 5s, files: {vm: rolled, action: snapshot}}
  - {at: 10s, power: {node: node1, on: false}}
  - {at: 100s, stop: [{vm: restored}, {vm: rolled}, {vm: moved-off}]}
  - {at: 110s, files: {vm: restored, action: restore}}
  - {at: 110s, files: {vm: rolled, action: roll-back}}
  - {at: 110s, files: {vm: moved, action: move-home}}
  - {at: 110s, files: {vm: moved-off, action: move-home}}
  - {at: 115s, start: [{vm: restored}, {vm: rolled}, {vm: moved-off}]}
  - {at: 190s, power: {node: node1, on: true}}
  - {at: 280s, power: {node: node2, on: false}}
  - {at: 310s, power: {node: node2, on: true}}
  - {at: 380s, power: {node: node1, on: false}}
until: 410s
expect:
  vms:
    restored: {node: node2, state: running, restarts: 3}
    rolled: {node: node2, state: running, restarts: 3}
    moved: {node: node2, state: running, restarts: 3}
    moved-off: {node: node2, state: running, restarts: 3}
