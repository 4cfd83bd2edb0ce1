name: the original stays off while a replica that a person has failed over to conflicts with it
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, startAction: start}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 2m, power: {node: node1, on: true}}
until: 9m
expect:
  vms: {db: {state: waiting, restarts: 0}}
