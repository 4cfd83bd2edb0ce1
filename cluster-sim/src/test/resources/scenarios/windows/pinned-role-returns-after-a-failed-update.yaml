name: a role comes back on a host that stays drained, which is then paused in Windows again
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: gpu, owner: node1, monitored: true, possibleOwners: [node1]}
    - {name: web, owner: node1}
timeline:
  - {at: 10s, set: {vm: gpu, stopForMaintenance: true}}
  - {at: 30s, maintenance: {immovable: save, failsOn: [node1], maxFailures: 0}}
until: 4m
expect:
  vms: {gpu: {node: node1, state: running, restarts: 0}, web: {migrations: 1}}
  nodes: {node1: {state: paused}}
  windowsNodes: {node1: drain-failed}
