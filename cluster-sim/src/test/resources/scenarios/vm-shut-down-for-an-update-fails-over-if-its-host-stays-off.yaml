name: a VM that was shut down for an update fails over if its host stays off
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
vms:
  - {name: legacy, owner: node1, liveMigratable: false}
  - {name: licensed, owner: node1, liveMigratable: false, possibleOwners: [node1]}
timeline:
  - {at: 1s, updateTimes: {update: 10s, reboot: 120s}}
  - {at: 29s, ambush: {when: rebooting, then: [{at: 60s, power: {node: node1, on: false}}]}}
  - {at: 30s, startMaintenance: {immovable: shut-down}}
until: 330s
expect:
  vms:
    legacy: {node: node2, state: running}
    licensed: {state: waiting}
