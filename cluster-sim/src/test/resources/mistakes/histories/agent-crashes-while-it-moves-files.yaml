name: an agent crashes while it moves the memory files of a VM
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 2s, files: {vm: db, action: checkpoint}}
  - {at: 3s, power: {node: node3, on: false}, fileFault: {vm: db, kind: agent-crash, after: 58, for: 2s}}
repairAt: 25s
until: 85s
