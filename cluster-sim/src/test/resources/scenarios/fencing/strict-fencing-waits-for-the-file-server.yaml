name: strict fencing waits for the file server
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.strictFencing: true}
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 1m, closes: true}}
  - {at: 30s, power: {node: node3, on: false}}
until: 3m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
  maxOutage: {mail: 70s}
