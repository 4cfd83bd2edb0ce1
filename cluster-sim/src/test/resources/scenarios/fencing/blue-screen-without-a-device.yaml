name: a blue screen without a device
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.pauseBefore: 1s, lease.toleratedInterruption: 10s}
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, blueScreen: {node: node3}}
until: 2m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
  maxOutage: {mail: 18s}
