name: both processes end while the others lack the share
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 25s, share: [{node: node1, name: data, state: lost}, {node: node2, name: data, state: lost}]}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 90s, share: [{node: node1, name: data, state: reached}, {node: node2, name: data, state: reached}]}
until: 4m
expect:
  vms: {mail: {node: node3, state: unmonitored, restarts: 0}}
  maxOutage: {mail: 0s}
