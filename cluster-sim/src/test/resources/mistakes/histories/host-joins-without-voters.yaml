name: a host joins again without reaching a voter, and is fenced
nodes: {count: 3, fencing: device}
vms:
  - {name: db, owner: node2, possibleOwners: [node2]}
timeline:
  - {at: 2s, device: {node: node2, mood: silent}}
  - {at: 5s, renewals: {node: node2, up: false}}
  - {at: 25s, process: {node: node2, action: restart}}
  - {at: 26s, network: {node: node2, up: false}}
  - {at: 27s, fence: {node: node2}}
until: 45s
