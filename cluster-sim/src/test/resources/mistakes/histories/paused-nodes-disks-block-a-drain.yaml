name: a paused node's disks block a drain
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster: {storage: s2d-2022, roles: [{name: sql, owner: node1}]}
timeline:
  - {at: 10s, windowsPause: {node: node3, paused: true}}
  - {at: 3m, drain: {node: node1}}
until: 210s
expect: {nodes: {node1: {state: up}}}
