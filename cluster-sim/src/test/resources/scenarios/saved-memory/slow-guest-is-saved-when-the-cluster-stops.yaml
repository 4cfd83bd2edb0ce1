name: a guest that is slow to shut down is saved when the cluster stops, and ends its shutdown after the start
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: sql, owner: node1, share: vms}
timeline:
  - {at: 5s, slowShutdown: {vm: sql, takes: 4m}}
  - {at: 20s, stopCluster: {deadline: 3m}}
  - {at: 3m, reboot: [{node: node1}, {node: node2}, {node: node3}]}
until: 10m
expect:
  vms: {sql: {state: running, node: node1, restarts: 1}}
