name: a host that is slow to pause its guest is cut off
nodes: {count: 3}
vms:
  - {name: db, owner: node2}
timeline:
  - {at: 2s, slowToStop: {node: node2, pause: 5s, turnOff: 800ms}}
  - {at: 5s, network: {node: node2, up: false}}
until: 30s
