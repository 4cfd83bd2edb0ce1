name: a new coordinator leaves a live host its VM
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 1m, process: {node: node1, action: restart}}
  - {at: 2m, process: {node: node2, action: restart}}
until: 4m
expect:
  vms: {mail: {node: node3, state: unmonitored, restarts: 0}}
  maxOutage: {mail: 0s}
