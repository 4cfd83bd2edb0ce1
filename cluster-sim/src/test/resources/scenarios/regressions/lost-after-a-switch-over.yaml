# The guest runs on a target whose agent hangs, and crashes there. It must start as a later generation.
name: lost-after-a-switch-over
nodes: {count: 3}
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 1GiB, owner: node3}
timeline:
  - {at: 10s, process: {node: node2, action: freeze}}
  - {at: 30s, migrate: {vm: vm1, to: node1}}
  - {at: 30.4s, process: {node: node1, action: freeze}}
  - {at: 32s, crash: {vm: vm1}}
  - {at: 65s, process: {node: node1, action: thaw}}
repairAt: 90s
until: 180s
