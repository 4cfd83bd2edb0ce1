# Saved there, its registration handed over with its memory, restored here.
name: a VM that moves by saving goes on where it was
nodes: {count: 3, memory: 64GiB, cpus: 16}
registrations: true
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, migrate: {vm: vm1, to: node3, type: quick}}
until: 120s
expect:
  vms: {vm1: {state: running, node: [node3], restarts: 0, migrations: 1}}
  maxOutage: {vm1: 15s}
