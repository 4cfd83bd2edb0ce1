name: five hosts are shut down one after the other, and the last one runs its VM on and starts another
nodes: {count: 5, memory: 64GiB, cpus: 16}
vms:
  - {name: vm5, memory: 4GiB, owner: node5, state: running}
  - {name: vm6, memory: 4GiB, state: off}
timeline:
  - {at: 30s, shutdown: {node: node1}}
  - {at: 60s, shutdown: {node: node2}}
  - {at: 90s, shutdown: {node: node3}}
  - {at: 120s, shutdown: {node: node4}}
  - {at: 200s, start: {vm: vm6}}
  - {at: 300s, power: [{node: node4, on: true}, {node: node3, on: true}, {node: node2, on: true}, {node: node1, on: true}]}
until: 500s
expect:
  vms:
    vm5: {node: [node5], state: running, restarts: 0}
    vm6: {node: [node5], state: running}
  maxOutage: {vm5: 0s}
  fenced: []
