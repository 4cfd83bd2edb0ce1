name: a pinned role is saved for its host's reboot on Storage Spaces Direct, and is restored there
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  storage: s2d-2022
  storageRepair: 30s
  roles:
    - {name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}
    - {name: web, owner: node1}
timeline:
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 30s, startMaintenance: {immovable: save, limit: 5m}}
until: 12m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {gpu: {node: node1, state: running, restarts: 0}, web: {node: node1, restarts: 0}}
  problems: []
  windowsNodes: {node1: up, node2: up, node3: up}
