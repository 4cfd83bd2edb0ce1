name: a start that hangs in the hypervisor and comes through after the VM was stopped is undone
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: off, possibleOwners: [node1]}
timeline:
  - {at: 60s, hangNextCall: {node: node1, for: 30s}}
  - {at: 60s, start: {vm: vm1}}
  - {at: 63s, stop: {vm: vm1, off: true}}
until: 200s
expect:
  vms: {vm1: {state: off}}
