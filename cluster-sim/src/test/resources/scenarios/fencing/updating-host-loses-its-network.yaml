name: an updating host loses its network
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node1, share: data}
  - {name: mail, owner: node3, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 2s, updateTimes: {update: 3m, reboot: 1m}}
  - {at: 20s, ambush: {when: updating, then: [{at: 30s, network: {node: node1, up: false}}, {at: 70s, network: {node: node1, up: true}}]}}
  - {at: 30s, startMaintenance: {}}
until: 4m
expect:
  vms: {mail: {state: running, restarts: 0}}
