name: a start that comes through after the VM was turned off elsewhere is undone
nodes: {count: 3, memory: 64GiB, cpus: 16}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: off}
timeline:
  - {at: 60s, renewals: {node: node1, up: false}, freezeBeforeCall: {node: node1, for: 40s}}
  - {at: 60s, start: {vm: vm1}}
  - {at: 90s, stop: {vm: vm1, off: true}}
  - {at: 100s, renewals: {node: node1, up: true}}
  - {at: 140s, power: {node: node3, on: false}}
until: 200s
expect:
  vms: {vm1: {state: off}}
