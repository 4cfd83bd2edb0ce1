# An operator takes a VM out of the cluster and puts it in again with more memory, while the agent that runs it has no
# session with the coordination service. The agent learns of both changes at once, and the versions of the new record begin
# where those of the old one had begun.
name: a VM that was put in again behind its agent's back moves when its host is drained
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 40s, coordinationLink: {node: node2, up: false}}
  - {at: 55s, remove: {vm: vm1}}
  - {at: 56s, add: {vm: vm1, memory: 8GiB, state: running}}
  - {at: 90s, coordinationLink: {node: node2, up: true}}
  - {at: 150s, drain: {node: node2}}
until: 400s
expect:
  vms:
    vm1: {node: [node1, node3], state: running, restarts: 0}
    vm2: {node: [node1, node3], state: running, restarts: 0}
