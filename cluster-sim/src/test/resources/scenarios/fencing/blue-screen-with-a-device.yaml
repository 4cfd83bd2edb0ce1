name: a blue screen with a device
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
  - {at: 30s, blueScreen: {node: node3}}
until: 3m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
  maxOutage: {mail: 25s}
  nodes: {node3: {state: up}}
