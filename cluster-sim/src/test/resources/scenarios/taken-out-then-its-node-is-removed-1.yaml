# vm1 leaves the cluster and keeps running on node4, which is then cut off. Removing node4 would forget that.
name: a silent node that may run unmanaged guests is not removed
nodes: {count: 4, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node4, state: running}
timeline:
  - {at: 30s, remove: {vm: vm1}}
  - {at: 35s, network: {node: node4, up: false}}
  - {at: 40s, vote: {node: node4, voter: false}}
  - {at: 80s, removeNode: {node: node4}}
  - {at: 90s, add: {vm: vm1, memory: 4GiB, state: running}}
  - {at: 150s, network: {node: node4, up: true}}
  - {at: 200s, add: {vm: vm1, memory: 4GiB, state: running}}
until: 260s
expect:
  vms:
    vm1: {node: [node4], state: running, restarts: 0}
