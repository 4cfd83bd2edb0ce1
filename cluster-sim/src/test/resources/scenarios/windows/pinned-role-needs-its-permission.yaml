name: an update does not stop a pinned role whose settings do not permit that
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}
    - {name: web, owner: node1}
timeline:
  - {at: 30s, startMaintenance: {immovable: shut-down, limit: 5m}}
until: 2m
expect:
  update: {done: [], failed: [node1]}
  vms: {gpu: {state: running, restarts: 0}, web: {migrations: 0}}
