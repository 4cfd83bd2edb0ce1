name: both processes thaw after minutes
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3, hangs: true}, process: {node: node3, action: freeze}}
  - {at: 3m, thawGuard: {node: node3}, process: {node: node3, action: thaw}}
until: 5m
expect:
  vms: {mail: {node: node3, state: running, restarts: 0}}
