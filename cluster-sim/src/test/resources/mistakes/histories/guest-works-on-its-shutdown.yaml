name: a guest needs ten minutes to shut down
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 2s, slowShutdown: {vm: db, takes: 10m}}
  - {at: 5s, stop: {vm: db}}
until: 11m
