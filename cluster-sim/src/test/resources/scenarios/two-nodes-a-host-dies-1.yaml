# The witness is the second of three voters: the survivor is no minority.
name: one of two hosts dies, the witness gives the other a majority
nodes: [{name: node1}, {name: node2}, {name: third, witness: true}]
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
  - {name: vm2, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, power: {node: node2, on: false}}
until: 300s
expect:
  vms:
    vm1: {node: [node1], state: running, restarts: 0}
    vm2: {node: [node1], state: running, restarts: 1}
  fenced: [node2]
  maxOutage: {vm1: 1s, vm2: 30s}
