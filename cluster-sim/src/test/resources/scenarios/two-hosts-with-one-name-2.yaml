name: a second agent is not let in either while the living node has no session
nodes: {count: 4, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node4, state: running}
timeline:
  - {at: 60s, coordinationLink: {node: node4, up: false}}
  - {at: 80s, namesake: {node: node4, on: node3}}
  - {at: 130s, coordinationLink: {node: node4, up: true}}
until: 250s
expect:
  vms: {vm1: {state: running, restarts: 0}}
  nodes: {node4: {state: up}}
  maxOutage: {vm1: 1s}
  fenced: []
