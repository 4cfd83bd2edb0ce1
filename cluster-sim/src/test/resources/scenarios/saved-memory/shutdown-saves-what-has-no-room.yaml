name: a VM that fits on no other host is saved for its host's reboot
registrations: true
atomicSwitchOver: true
nodes: {count: 3, memory: 16GiB}
vms:
  - {name: db, owner: node1, share: vms, memory: 10GiB}
  - {name: web, owner: node2, share: vms, memory: 10GiB}
  - {name: mail, owner: node3, share: vms, memory: 10GiB}
timeline:
  - {at: 20s, reboot: {node: node1}}
until: 5m
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
  problems: []
