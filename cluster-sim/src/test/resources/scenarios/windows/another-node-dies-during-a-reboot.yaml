name: no turn begins after another node has died during a reboot
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
windowsCluster:
  roles:
    - {name: sql, owner: node1, monitored: true}
    - {name: web, owner: node2}
    - {name: mail, owner: node3, monitored: true}
timeline:
  - {at: 10s, ambush: {when: rebooting, then: [{at: 15s, power: {node: node3, on: false}}]}}
  - {at: 20s, startMaintenance: {limit: 3m}}
until: 10m
expect:
  update: {done: [node1]}
  vms: {web: {node: node2, restarts: 0}, mail: {state: running, restarts: 1}}
  windowsNodes: {node1: up, node2: up, node3: down}
