name: a role whose guest does not shut down fails the drain, and runs on
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}
    - {name: web, owner: node1}
timeline:
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 10s, hang: {vm: gpu}}
  - {at: 30s, drain: {node: node1, immovable: shut-down}}
  - {at: 3m, byHand: {vm: gpu, action: turn-off}}
  - {at: 4m, resume: {node: node1}}
until: 6m
expect:
  vms: {gpu: {restarts: 0}}
  roles: {gpu: offline}
  windowsNodes: {node1: up, node2: up, node3: up}
