name: roles that run on while their host's agent is absent for a minute have no outage
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1}
    - {name: web, owner: node2}
timeline:
  - {at: 30s, loseGuard: {node: node1}, process: {node: node1, action: kill}}
  - {at: 100s, process: {node: node1, action: restart}}
until: 3m
expect:
  vms: {sql: {node: node1, state: running, restarts: 0}}
