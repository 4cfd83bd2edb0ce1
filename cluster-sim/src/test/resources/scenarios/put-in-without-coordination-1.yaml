# node2 holds its lease and has no session with the coordination service. It could not read the record by which it would have
# to look after vm1, so vm1 is not put in before that is over.
name: a VM that runs is put in once its host has the coordination service again
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 30s, remove: {vm: vm1}}
  - {at: 50s, coordinationLink: {node: node2, up: false}}
  - {at: 70s, add: {vm: vm1, memory: 4GiB, state: running}}
  - {at: 80s, process: {node: node1, action: restart}}
  - {at: 100s, process: {node: node3, action: restart}}
  - {at: 130s, coordinationLink: {node: node2, up: true}}
  - {at: 150s, add: {vm: vm1, memory: 4GiB, state: running}}
  - {at: 170s, drain: {node: node2}}
until: 240s
expect:
  vms: {vm1: {node: [node1, node3], state: running, restarts: 0, migrations: 1}}
