name: a disk in maintenance mode blocks a drain
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 10s, poolDisk: {node: node2, state: in-maintenance}}
  - {at: 8m, drain: {node: node1}}
until: 510s
expect: {nodes: {node1: {state: up}}}
