name: the witness votes throughout a long reboot
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, witness: true}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node2, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 2s, updateTimes: {update: 30s, reboot: 13m}}
  - {at: 30s, startMaintenance: {limit: 2h}}
  - {at: 13m, device: {node: node2, mood: silent}, power: {node: node2, on: false}}
until: 20m
expect:
  vms: {mail: {node: node1, state: running}}
