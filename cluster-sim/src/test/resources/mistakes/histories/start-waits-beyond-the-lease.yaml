name: an agent hangs between its decision to start a VM and its last check
nodes: {count: 3}
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3, state: off}
timeline:
  - {at: 5s, freezeBeforeCheck: {node: node3, for: 15s}, start: {vm: db}}
  - {at: 6s, network: {node: node3, up: false}}
until: 40s
