# Here the host is gone before it can have written down that its lease holds vm1. It stays outside of the cluster, and runs.
name: a VM whose host is cut off as it is put in runs on, and on no other host
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 30s, remove: {vm: vm1}}
  - {at: 60s, network: {node: node2, up: false}}
  - {at: 60s, add: {vm: vm1, memory: 4GiB, state: running}}
  - {at: 75s, add: {vm: vm1, memory: 4GiB, state: off}}
  - {at: 80s, start: {vm: vm1}}
until: 120s
expect:
  vms: {vm1: {node: [node2], state: running, restarts: 0}}
