name: update starts a VM that it shut down in a disarmed cluster
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
vms:
  - {name: legacy, owner: node1, liveMigratable: false}
timeline:
  - {at: 29s, ambush: {when: rebooting, then: [{at: 0s, disarm: {reason: firmware}}]}}
  - {at: 30s, startMaintenance: {immovable: shut-down}}
until: 150s
expect:
  vms: {legacy: {node: node1, state: running}}
  nodes: {node1: {state: up}}
