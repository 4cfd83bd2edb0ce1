name: update restores a saved VM when its command fails
nodes: [{name: node1}, {name: node2}, {name: files, witness: true}]
vms:
  - {name: legacy, owner: node1, liveMigratable: false}
timeline:
  - {at: 30s, maintenance: {immovable: save, failsOn: [node1], maxFailures: 0}}
until: 70s
expect:
  vms: {legacy: {node: node1, state: running, restarts: 0}}
  nodes: {node1: {state: paused}}
