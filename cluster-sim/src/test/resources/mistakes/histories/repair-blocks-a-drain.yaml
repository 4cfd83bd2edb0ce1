name: a repair blocks a drain
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 10s, storageRepair: {for: 6m}}
  - {at: 3m, drain: {node: node1}}
until: 210s
expect: {nodes: {node1: {state: up}}}
