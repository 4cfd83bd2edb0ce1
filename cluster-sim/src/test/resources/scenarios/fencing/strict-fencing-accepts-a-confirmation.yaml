name: strict fencing accepts a confirmation
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {failover.strictFencing: true}
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, power: {node: node3, on: false}}
  - {at: 2m, confirmDead: {node: node3}}
until: 3m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
