name: a host sleeps beyond its lease
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, sleep: {node: node3, asleep: true}}
  - {at: 30s, sleep: {node: node3, asleep: false}, network: {node: node3, up: false}}
until: 50s
