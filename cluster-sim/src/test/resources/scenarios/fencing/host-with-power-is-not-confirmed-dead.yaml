name: a host with power is not confirmed dead
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data, care: moved}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, network: {node: node3, up: false}}
  - {at: 4m, confirmDead: {node: node3}}
until: 5m
expect:
  vms: {mail: {node: node3, restarts: 0}}
  maxOutage: {mail: 0s}
