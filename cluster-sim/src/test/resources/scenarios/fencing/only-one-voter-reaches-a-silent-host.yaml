name: only one voter reaches a silent host
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 30s, link: {from: node1, to: node3, up: false}}
until: 3m
expect:
  vms: {mail: {node: node3, state: unmonitored, restarts: 0}}
  maxOutage: {mail: 0s}
