name: two hosts without a witness fail over after the quorum is forced
nodes: {count: 2}
registrations: true
servers: 2
vms:
  - {name: db, startAction: nothing, owner: node1, replica: node2, care: moved}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, forceQuorum: {}}
  - {at: 80s, forceQuorum: {}}
  - {at: 100s, replicaFailover: {node: node1}}
  - {at: 130s, power: {node: node1, on: true}}
until: 240s
expect:
  vms: {db: {node: node2, state: running, restarts: 1}}
