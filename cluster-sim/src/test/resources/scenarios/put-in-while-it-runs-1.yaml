# vm1 runs on node2 outside of the cluster and is put in. A moment later its host is cut off: by then its lease holds vm1, so
# that the host lets go of it, and another one starts it.
name: a VM that is put in while it runs fails over from then on
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 30s, remove: {vm: vm1}}
  - {at: 60s, add: {vm: vm1, memory: 4GiB, state: running}}
  - {at: 63s, network: {node: node2, up: false}}
until: 120s
expect:
  vms: {vm1: {node: [node1, node3], state: running, restarts: 1}}
  fenced: [node2]
  maxOutage: {vm1: 15s}
