name: a pinned role is not stopped while another role fails the drain
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}
    - {name: web, owner: node1}
timeline:
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 10s, roleMigration: {vm: web, outcome: fails}}
  - {at: 30s, drain: {node: node1, immovable: shut-down}}
until: 3m
expect:
  vms: {gpu: {state: running, restarts: 0}}
  problems: [drain_failed]
