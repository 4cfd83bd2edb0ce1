name: only the device shows that a host runs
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
  - {at: 30s, network: {node: node3, up: false}, device: {node: node3, mood: deaf}}
until: 3m
expect:
  vms: {mail: {node: node3, state: unmonitored, restarts: 0}}
  maxOutage: {mail: 0s}
