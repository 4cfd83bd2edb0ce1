name: ZooKeeper's servers follow deaths that are minutes apart
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
servers: 5
replaceServersAfter: 15m
vms:
  - {name: first, owner: node5}
  - {name: second, owner: node4}
  - {name: third, owner: node3}
timeline:
  - {at: 30s, power: {node: node5, on: false}}
  - {at: 210s, power: {node: node4, on: false}}
  - {at: 390s, power: {node: node3, on: false}}
until: 9m
expect:
  vms: {first: {state: running}, second: {state: running}, third: {state: running}}
  maxOutage: {first: 2m, second: 2m, third: 2m}
