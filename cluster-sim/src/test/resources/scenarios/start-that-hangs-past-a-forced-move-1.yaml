# It is stopped on its host to be started on another one, which is taken out of service meanwhile: nobody can take it when
# the start comes through, and nobody else may have it for as long as that copy executes.
name: a start that hangs and comes through after its VM was stopped to be started elsewhere is undone
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: off, possibleOwners: [node1, node2], liveMigratable: false}
timeline:
  - {at: 60s, hangNextCall: {node: node1, for: 33s}}
  - {at: 60s, start: {vm: vm1}}
  - {at: 90s, drain: {node: node1, force: true}}
  - {at: 91s, drain: {node: node2}}
  - {at: 150s, resume: {node: node2}}
until: 300s
expect:
  vms: {vm1: {state: running, node: [node2]}}
