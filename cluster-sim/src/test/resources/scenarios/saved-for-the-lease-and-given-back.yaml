name: a VM that no other host may run goes on from the memory that was saved for its lease
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node2, possibleOwners: node2}
  - {name: mail, owner: node2}
timeline:
  - {at: 20s, network: {node: node2, up: false}}
  - {at: 21s, set: {vm: mail, care: watched}}
  - {at: 2m, network: {node: node2, up: true}}
until: 3m
expect:
  vms: {web: {state: running, restarts: 0}, mail: {state: running, restarts: 0}}
