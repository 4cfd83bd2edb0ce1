name: a forced drain restarts no VM while another finds no host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, share: vms, possibleOwners: [node1]}
  - {name: pinned, owner: node1, share: vms, liveMigratable: false}
timeline:
  - {at: 30s, drain: {node: node1, force: true}}
until: 3m
expect:
  vms: {pinned: {node: node1, state: running, restarts: 0}}
