name: last host starts all vms alone
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, memory: 2GiB, owner: node1, state: running}
  - {name: web, memory: 2GiB, owner: node2, state: running}
timeline:
  - {at: 1m, shutdown: {node: node3}}
  - {at: 2m, shutdown: {node: node2}}
  - {at: 4m, shutdown: {node: node1}}
  - {at: 7m, power: {node: node1, on: true}}
until: 10m
expect:
  vms: {db: {node: [node1], state: running}, web: {node: [node1], state: running}}
