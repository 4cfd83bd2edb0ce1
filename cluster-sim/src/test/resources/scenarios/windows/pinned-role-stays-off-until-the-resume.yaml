name: a drain shuts a pinned role down until its host is resumed, also across a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}
    - {name: web, owner: node1}
timeline:
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 30s, drain: {node: node1, immovable: shut-down}}
  - {at: 90s, power: {node: node1, on: false}}
  - {at: 2m, power: {node: node1, on: true}}
until: 6m
expect:
  roles: {gpu: offline, web: online}
  nodes: {node1: {state: paused}}
