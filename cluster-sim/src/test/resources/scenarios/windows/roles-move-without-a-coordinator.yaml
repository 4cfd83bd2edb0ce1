name: a role that left its host while there was no coordinator is not said to have restarted when that node is out
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node1}
timeline:
  - {at: 20s, coordination: {up: false}}
  - {at: 50s, windowsPause: {node: node1, paused: true}}
  - {at: 80s, clusterService: {node: node1, up: false}}
  - {at: 110s, coordination: {up: true}}
until: 3m
expect:
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}}
