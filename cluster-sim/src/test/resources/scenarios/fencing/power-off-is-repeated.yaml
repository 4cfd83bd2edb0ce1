name: a power-off is repeated
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, loseGuard: {node: node3}, process: {node: node3, action: kill}}
  - {at: 30s, device: {node: node3, mood: deaf}}
  - {at: 2m, device: {node: node3, mood: well}}
until: 5m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
  nodes: {node3: {state: up}}
