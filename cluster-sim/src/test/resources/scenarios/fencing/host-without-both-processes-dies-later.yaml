name: a host without both processes dies later
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 2m, power: {node: node3, on: false}}
until: 4m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
  maxOutage: {mail: 40s}
