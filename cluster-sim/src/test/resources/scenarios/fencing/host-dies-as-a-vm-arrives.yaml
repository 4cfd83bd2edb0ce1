name: a host dies as a VM arrives
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node2, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 30s, ambush: {when: executes, then: [{at: 8ms, power: {node: node3, on: false}}]}}
  - {at: 31s, migrate: {vm: mail, to: node3}}
until: 2m
expect:
  vms: {mail: {node: [node1, node2], state: running, restarts: 1}}
