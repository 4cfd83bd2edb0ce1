name: a host reboots with a manually saved VM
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
  - {at: 20s, byHand: {vm: mail, action: save}}
  - {at: 40s, reboot: {node: node3}}
until: 3m
expect:
  vms: {mail: {node: node3, restarts: 0}}
