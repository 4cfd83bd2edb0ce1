name: both processes start again after minutes
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 3m, process: {node: node3, action: restart}}
until: 5m
expect:
  vms: {mail: {node: node3, state: running, restarts: 0}}
