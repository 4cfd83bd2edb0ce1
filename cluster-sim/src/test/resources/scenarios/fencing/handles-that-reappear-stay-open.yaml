name: handles that reappear stay open
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true, reopens: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 30s, network: {node: node3, up: false}}
until: 4m
expect:
  vms: {mail: {node: node3, restarts: 0}}
  maxOutage: {mail: 0s}
