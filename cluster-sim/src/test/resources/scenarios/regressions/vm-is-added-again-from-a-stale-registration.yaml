name: a VM that is added from the registration that its failover left behind gets its current configuration
nodes: {count: 5}
servers: 5
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, preferredOwners: [node1, node2], failback: none}
timeline:
  - {at: 20s, power: {node: node1, on: false}}
  - {at: 70s, remove: {vm: db}}
  - {at: 75s, power: {node: node2, on: false}}
  - {at: 80s, power: {node: node1, on: true}}
  - {at: 150s, add: {vm: db, state: off}}
  - {at: 160s, power: {node: node2, on: true}}
until: 8m
expect:
  vms: {db: {state: off}}
  problems: []
