name: a drained node that dies while its pinned role still runs is down, and not away for maintenance
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles: [{name: gpu, owner: node1, possibleOwners: [node1]}]
timeline:
  - {at: 1s, updateTimes: {update: 2m, reboot: 30s}}
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 11s, startMaintenance: {immovable: shut-down, limit: 10m}}
  - {at: 80s, power: {node: node1, on: false}}
until: 170s
expect:
  problems: [node_down]
