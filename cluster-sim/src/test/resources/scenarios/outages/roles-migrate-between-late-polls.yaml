name: a live migration that the hosts report late and out of step is no outage
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1}
    - {name: web, owner: node2}
timeline:
  - {at: 25s, slowPolls: [{node: node2, by: 7s}, {node: node3, by: 7s}]}
  - {at: 30s, windowsPause: {node: node1, paused: true}}
  - {at: 90s, slowPolls: [{node: node2}, {node: node3}]}
until: 3m
expect:
  vms: {sql: {state: running, restarts: 0}}
