name: a healthy node loses its session, and its VM runs on
nodes: {count: 3, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node2, state: running}
timeline:
  - {at: 60s, expireSession: {node: node2}}
  - {at: 90s, expireSession: {node: node2}}
until: 300s
expect:
  vms: {vm1: {node: [node2], state: running, restarts: 0}}
  nodes: {node2: {state: up}}
  maxOutage: {vm1: 1s}
