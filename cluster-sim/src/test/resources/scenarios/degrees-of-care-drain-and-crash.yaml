# A moved VM leaves in a drain, and after a crash it starts again where it was. Nothing moves or starts a watched one.
name: VMs that are not protected are drained, and lose their host
nodes: {count: 3}
vms:
  - {name: drained, owner: node1, care: moved, possibleOwners: [node1, node3]}
  - {name: stays, owner: node1, care: watched}
  - {name: moved, owner: node2, care: moved}
  - {name: watched, owner: node2, care: watched}
timeline:
  - {at: 30s, drain: {node: node1}}
  - {at: 90s, power: {node: node2, on: false}}
  - {at: 300s, power: {node: node2, on: true}}
until: 500s
expect:
  vms:
    drained: {node: node3, state: running, restarts: 0, migrations: 1}
    stays: {node: node1, state: running, restarts: 0, migrations: 0}
    moved: {node: node2, state: running, restarts: 1}
    watched: {node: node2, state: off, restarts: 0}
