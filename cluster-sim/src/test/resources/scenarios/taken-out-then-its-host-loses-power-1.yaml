# The same with a host that has really lost its power, and a fencing device that says so: nothing runs there any more.
name: what ran on a host without power starts elsewhere when it is put in again
nodes: {count: 3, memory: 64GiB, cpus: 16, fencing: device}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 30s, remove: {vm: vm1}}
  - {at: 40s, power: {node: node3, on: false}}
  - {at: 70s, add: {vm: vm1, memory: 4GiB, state: running}}
until: 120s
expect:
  vms: {vm1: {node: [node1, node2], state: running}}
  fenced: [node3]
