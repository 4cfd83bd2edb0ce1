name: where no role can migrate live, a start is enough, and a patch that breaks migrations goes on
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: gpu, owner: node1, possibleOwners: [node1]}]
timeline:
  - {at: 1s, updateTimes: {update: 5s, reboot: 10s}}
  - {at: 1s, badPatch: {effect: no-migration}}
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 11s, startMaintenance: {immovable: save, limit: 5m}}
until: 4m
expect:
  update: {done: [node1, node2], failed: []}
  vms: {gpu: {node: node1, state: running, restarts: 0}}
