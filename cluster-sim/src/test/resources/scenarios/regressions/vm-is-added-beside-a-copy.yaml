# The record described the original, but named the first host that ran a guest with its GUID.
name: a VM that is added is not given to the host of its running copy
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 10s, remove: {vm: db}}
  - {at: 15s, copy: {vm: db, node: node1}}
  - {at: 16s, runCopy: {vm: db, node: node1, on: true}}
  - {at: 25s, add: {vm: db}}
  - {at: 35s, runCopy: {vm: db, node: node1, on: false}}
  - {at: 40s, add: {vm: db}}
until: 55s
expect:
  vms: {db: {node: node3, state: running, restarts: 0}}
