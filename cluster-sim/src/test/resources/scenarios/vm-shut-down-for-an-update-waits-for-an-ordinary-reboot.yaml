name: a VM that was shut down for an update waits for an ordinary reboot
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
vms:
  - {name: legacy, owner: node1, liveMigratable: false}
timeline:
  - {at: 1s, updateTimes: {update: 10s, reboot: 180s}}
  - {at: 30s, startMaintenance: {immovable: shut-down}}
until: 300s
expect:
  vms: {legacy: {node: node1, state: running}}
