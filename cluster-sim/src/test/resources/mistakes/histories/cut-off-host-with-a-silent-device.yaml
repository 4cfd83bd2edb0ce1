name: a host is cut off and fenced, and its fencing device does not answer
nodes: {count: 3, fencing: device}
settings: {lease.duration: 30s}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, device: {node: node3, mood: silent}, network: {node: node3, up: false}}
  - {at: 6s, fence: {node: node3}}
until: 50s
