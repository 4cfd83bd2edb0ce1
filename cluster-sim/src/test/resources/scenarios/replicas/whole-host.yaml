name: one command recovers a host in start order
nodes: {count: 2}
registrations: true
vms:
  - {name: app, startAfter: [db], owner: node1, replica: node2, care: moved}
  - {name: db, startAfter: [dc], owner: node1, replica: node2, care: moved}
  - {name: dc, readyAfter: 5s, owner: node1, replica: node2, care: moved}
  - {name: spare, state: off, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, confirmDead: {node: node1}}
  - {at: 65s, replicaFailover: {node: node1}}
until: 90s
expect:
  vms: {dc: {node: node2, state: running}, db: {node: node2, state: running}, app: {node: node2, state: running}, spare: {node: node2, state: off}}
