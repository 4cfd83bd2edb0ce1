name: roles that Windows live migrates during the coordinator's shutdown are not said to have restarted
seed: 7910035
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: mail, owner: node1, monitored: true}
    - {name: sql, owner: node2, monitored: true}
    - {name: web, owner: node2, monitored: true}
timeline:
  - {at: 10s, reboot: {node: node2}}
  - {at: 2m, reboot: {node: node1}}
  - {at: 4m, reboot: {node: node3}}
until: 6m
expect:
  vms: {mail: {state: running, restarts: 0}, sql: {state: running, restarts: 0}, web: {state: running, restarts: 0}}
