name: a host that answers is not confirmed dead
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 90s, confirmDead: {node: node3}}
until: 3m
expect:
  vms: {mail: {node: node3, state: unmonitored, restarts: 0}}
  maxOutage: {mail: 0s}
