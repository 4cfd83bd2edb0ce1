name: strict fencing spares an unreachable guest
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.strictFencing: true}
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 30s, network: {node: node3, up: false}}
until: 3m
expect:
  vms: {mail: {node: node3, state: unmonitored, restarts: 0}}
  maxOutage: {mail: 0s}
