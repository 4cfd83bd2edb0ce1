name: a second agent under the name of a living node is not let in
nodes: {count: 4, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node1, state: running}
timeline:
  - {at: 60s, namesake: {node: node1, on: node4}}
until: 200s
expect:
  vms: {vm1: {node: [node1], state: running, restarts: 0}}
  nodes: {node1: {state: up}}
  maxOutage: {vm1: 0s}
