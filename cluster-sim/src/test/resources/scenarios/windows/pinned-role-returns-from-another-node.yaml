name: a role that Windows gives to another node while it is off comes online on its own
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}
    - {name: web, owner: node1}
timeline:
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 10s, updateTimes: {update: 5s, reboot: 1m}}
  - {at: 10s, ambush: {when: rebooting, then: [{at: 0s, possibleOwners: {vm: gpu, nodes: []}}]}}
  - {at: 30s, startMaintenance: {immovable: shut-down, limit: 5m}}
until: 4m
expect:
  vms: {gpu: {state: running, restarts: 1}}
  roles: {gpu: online}
