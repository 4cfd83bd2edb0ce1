# vm1 leaves the cluster and goes on running on node3, whose lease does not hold it any more. The host is cut off, and later
# the coordinator changes: who leads then has never heard node3. An operator puts vm1 in again, which nobody may do now, and
# a VM that node3 never ran, which has to work.
name: what a silent host may run is not started elsewhere, and keeps nothing else from being added
nodes: {count: 4, memory: 64GiB, cpus: 16}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 4GiB, owner: node3, state: running}
  - {name: vm2, memory: 4GiB, owner: node3, state: running}
timeline:
  - {at: 30s, remove: {vm: vm1}}
  - {at: 31s, network: {node: node3, up: false}}
  - {at: 33s, add: {vm: vm1, memory: 4GiB, state: running}}
  - {at: 60s, process: {node: node1, action: restart}}
  - {at: 62s, process: {node: node2, action: restart}}
  - {at: 64s, process: {node: node4, action: restart}}
  - {at: 90s, add: {vm: vm1, memory: 4GiB, state: running}}
  - {at: 90s, add: {vm: vm3, memory: 4GiB, state: running}}
  - {at: 150s, network: {node: node3, up: true}}
  - {at: 200s, add: {vm: vm1, memory: 4GiB, state: running}}
until: 260s
expect:
  vms:
    vm1: {node: [node3], state: running, restarts: 0}
    vm2: {node: [node1, node2, node4], state: running, restarts: 1}
    vm3: {node: [node1, node2, node4], state: running}
