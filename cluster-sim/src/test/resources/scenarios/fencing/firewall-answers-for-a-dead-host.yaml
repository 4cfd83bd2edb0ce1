name: a firewall answers for a dead host
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
settings: {lease.pauseBefore: 1s, lease.toleratedInterruption: 10s}
vms:
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, impostor: {node: node3, answers: true}, device: {node: node3, mood: silent}, power: {node: node3, on: false}}
until: 2m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
  maxOutage: {mail: 18s}
