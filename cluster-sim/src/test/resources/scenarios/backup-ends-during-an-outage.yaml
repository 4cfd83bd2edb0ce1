name: a guest that its backup restores while no host has a lease keeps its memory
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node2}
timeline:
  - {at: 30s, network: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 31s, backup: {vm: web, for: 40s, saves: true}}
  - {at: 2m, network: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
until: 3m
expect:
  vms:
    web: {state: running, node: node2, restarts: 0}
