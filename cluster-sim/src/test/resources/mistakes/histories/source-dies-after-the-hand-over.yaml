name: the source of a migration dies before the target has stored the arrival
nodes: {count: 5}
servers: 3
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node5, memory: 1GiB}
timeline:
  - {at: 4s, ambush: {when: arrived, then: [{at: 0s, coordinationLink: {node: node4, up: false}}, {at: 200ms, power: {node: node5, on: false}}]}}
  - {at: 5s, migrate: {vm: db, to: node4}}
until: 30s
