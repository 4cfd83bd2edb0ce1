name: a host's shutdown and a stop of the cluster wait for no long backup
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: sql, owner: node1}
  - {name: mail, owner: node2}
  - {name: lab, owner: node2}
timeline:
  - {at: 10s, backup: [{vm: sql, for: 2h}, {vm: mail, for: 2h}], byHand: {vm: lab, action: pause}}
  - {at: 20s, shutdown: {node: node1}}
  - {at: 8m, stopCluster: {deadline: 1m}}
until: 9m
expect:
  vms: {sql: {state: waiting, restarts: 1}, mail: {state: waiting}, lab: {state: waiting}}
  fenced: []
