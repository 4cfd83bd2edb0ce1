name: the coordinator dies beside a host that is off
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
vms:
  - {name: mail, owner: node1, share: data}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 15s, shutdown: {node: node4}}
  - {at: 2m, power: {node: node1, on: false}}
until: 4m
expect:
  vms: {mail: {state: running}}
  maxOutage: {mail: 30s}
