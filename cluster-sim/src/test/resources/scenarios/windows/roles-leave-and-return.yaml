name: a drain moves roles and Drover's own VMs, and the pause in Windows outlasts a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms: [{name: own, owner: node1}]
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node1}
    - {name: mail, owner: node2}
timeline:
  - {at: 30s, drain: {node: node1}}
  - {at: 90s, reboot: {node: node1}}
  - {at: 4m, resume: {node: node1, failback: immediate}}
until: 6m
expect:
  vms:
    own: {node: node1, state: running, restarts: 0, migrations: 2}
    sql: {node: node1, state: running, restarts: 0, migrations: 2}
    web: {node: node1, restarts: 0, migrations: 2}
    mail: {node: node2, restarts: 0, migrations: 0}
  windowsNodes: {node1: up}
