name: a host that boots without its network is powered off, because it holds a configuration that is imported in place
nodes: {count: 3, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node3, share: vms}
timeline:
  - {at: 20s, power: [{node: node1, on: false}, {node: node2, on: false}, {node: node3, on: false}]}
  - {at: 40s, power: {node: node3, on: true}}
  - {at: 41s, network: {node: node3, up: false}}
  - {at: 50s, power: [{node: node1, on: true}, {node: node2, on: true}]}
until: 5m
expect:
  vms: {db: {node: [node1, node2], state: running}}
  fenced: [node3]
