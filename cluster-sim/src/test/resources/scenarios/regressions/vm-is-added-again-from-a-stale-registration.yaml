name: a VM that is added from the registration that its failover left behind gets its current configuration, also without that host
nodes: {count: 5}
servers: 5
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node1, preferredOwners: [node1, node2], failback: none}
timeline:
  - {at: 20s, power: {node: node1, on: false}}
  - {at: 70s, remove: {vm: db}}
  - {at: 72s, crash: {vm: db}}
  - {at: 79s, power: {node: node2, on: false}}
  - {at: 80s, vote: {node: node2, voter: false}}
  - {at: 80s, power: {node: node1, on: true}}
  - {at: 130s, removeNode: {node: node2}}
  - {at: 150s, add: {vm: db, state: off}}
  - {at: 155s, power: {node: node1, on: false}}
  - {at: 160s, power: {node: node2, on: true}}
  - {at: 190s, vote: {node: node1, voter: false}}
  - {at: 220s, removeNode: {node: node1}}
until: 8m
expect:
  vms: {db: {state: off}}
  problems: []
