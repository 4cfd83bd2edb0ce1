name: every agent, and so the coordinator, restarts while the updated node is not back in Windows
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 10s, ambush: {when: rebooting, then: [{at: 5s, clusterService: {node: node1, up: false}}]}}
  - {at: 20s, startMaintenance: {limit: 5m}}
  - {at: 120s, process: {node: node1, action: restart}}
  - {at: 140s, process: {node: node2, action: restart}}
  - {at: 160s, process: {node: node3, action: restart}}
  - {at: 200s, clusterService: {node: node1, up: true}}
until: 12m
expect:
  update: {done: [node1, node2, node3], failed: []}
  vms: {sql: {state: running, restarts: 0}, web: {restarts: 0}, mail: {state: running, restarts: 0}}
  windowsNodes: {node1: up, node2: up, node3: up}
