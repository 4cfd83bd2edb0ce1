name: a host without both processes loses the share
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 1m, share: [{node: node3, name: data, state: lost}]}
until: 4m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
