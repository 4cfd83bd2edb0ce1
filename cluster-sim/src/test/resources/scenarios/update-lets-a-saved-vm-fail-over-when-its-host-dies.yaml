name: update lets a saved VM fail over when its host dies
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
vms:
  - {name: legacy, owner: node1, liveMigratable: false}
timeline:
  - {at: 29s, updateTimes: {update: 10m, reboot: 1m}}
  - {at: 30s, maintenance: {immovable: save, reboots: never}}
  - {at: 60s, power: {node: node1, on: false}}
until: 130s
expect:
  vms: {legacy: {node: node2, state: running}}
