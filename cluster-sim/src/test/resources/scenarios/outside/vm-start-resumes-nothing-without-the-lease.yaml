name: vm start does not resume a paused guest whose host loses its lease
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: erp, owner: node1, share: data}
timeline:
  - {at: 30s, byHand: {vm: erp, action: pause}}
  - {at: 60s, network: {node: node1, up: false}}
  - {at: 60.1s, start: {vm: erp}}
  - {at: 64s, start: {vm: erp}}
  - {at: 100s, network: {node: node1, up: true}}
until: 3m
expect:
  vms:
    erp: {node: [node2, node3], state: running, restarts: 1}
