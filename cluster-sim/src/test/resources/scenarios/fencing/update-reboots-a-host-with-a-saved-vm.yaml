name: an update reboots a host with a saved VM
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node3, share: data, possibleOwners: [node3]}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 2s, updateTimes: {update: 20s, reboot: 2m}}
  - {at: 30s, startMaintenance: {immovable: save}}
until: 15m
expect:
  vms: {mail: {node: node3, state: running, restarts: 0}}
