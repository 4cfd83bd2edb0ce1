name: a host is cut off, and its fencing device only pretends to switch it off
nodes: {count: 3, fencing: device}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 5s, device: {node: node3, mood: deaf}, network: {node: node3, up: false}}
  - {at: 6s, fence: {node: node3}}
until: 40s
