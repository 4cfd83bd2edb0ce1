name: a read-only pool blocks a drain
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2019, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 10s, pool: {state: read-only}}
  - {at: 3m, drain: {node: node1}}
until: 210s
expect: {nodes: {node1: {state: up}}}
