name: the status is not Healthy with a failed role, a volume without access, or a node that is out
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 20s, role: {vm: web, failed: true}}
  - {at: 2m, role: {vm: web, failed: false}}
  - {at: 3m, volume: {state: no-access}}
  - {at: 5m, volume: {state: online}}
  - {at: 6m, clusterService: {node: node2, up: false}}
until: 8m
expect:
  roles: {web: online}
  windowsNodes: {node2: down}
