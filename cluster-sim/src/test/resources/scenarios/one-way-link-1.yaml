name: a node that hears and is not heard by half of the others stays
nodes: {count: 5, memory: 64GiB, cpus: 16}
vms:
  - {name: vm1, memory: 4GiB, owner: node5, state: running}
timeline:
  - {at: 60s, link: {from: node5, to: node3, up: false}}
  - {at: 60s, link: {from: node5, to: node4, up: false}}
  - {at: 180s, heal: {}}
until: 400s
expect:
  vms: {vm1: {node: [node5], state: running, restarts: 0}}
  fenced: []
  maxOutage: {vm1: 1s}
