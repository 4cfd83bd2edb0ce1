name: a state that Drover saved is tried on the other hosts before it is discarded
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: nowhere, owner: node1, liveMigratable: false}
  - {name: elsewhere, owner: node1, liveMigratable: false}
  - {name: bound, owner: node1, possibleOwners: [node1]}
faults:
  - {vm: nowhere, restoreFails: 99}
  - {vm: elsewhere, restoreFails: 99, onlyOn: [node1, node2]}
  - {vm: bound, restoreFails: 99}
timeline:
  - {at: 10s, drain: {node: node1, immovable: save}}
  - {at: 60s, power: {node: node1, on: false}}
  - {at: 90s, power: {node: node1, on: true}}
  - {at: 150s, resume: {node: node1}}
until: 210s
expect:
  vms:
    nowhere: {state: running, restarts: 1}
    elsewhere: {state: running, node: node3, restarts: 0}
    bound: {state: running, node: node1, restarts: 1}
