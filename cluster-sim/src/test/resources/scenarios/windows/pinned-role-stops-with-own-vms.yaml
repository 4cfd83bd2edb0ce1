name: a pinned role and a VM that cannot migrate are both stopped for an update, on two hosts
nodes: {count: 2}
servers: 2
registrations: true
atomicSwitchOver: true
vms:
  - {name: legacy, owner: node1, liveMigratable: false}
windowsCluster:
  roles:
    - {name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}
timeline:
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 30s, startMaintenance: {immovable: shut-down, limit: 5m}}
until: 8m
expect:
  update: {done: [node1, node2], failed: []}
  vms: {gpu: {node: node1, state: running, restarts: 1}, legacy: {node: node1, state: running, restarts: 1}}
  problems: []
