name: an isolated host has paused its VM
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, network: {node: node3, up: false}}
until: 2m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
  maxOutage: {mail: 10s}
