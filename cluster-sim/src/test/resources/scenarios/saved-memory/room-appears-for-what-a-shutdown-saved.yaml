name: a VM that was saved with its host starts elsewhere if that host stays off and there is room
registrations: true
atomicSwitchOver: true
nodes: {count: 3, memory: 16GiB}
vms:
  - {name: db, owner: node1, share: vms, memory: 10GiB}
  - {name: web, owner: node2, share: vms, memory: 10GiB}
  - {name: mail, owner: node3, share: vms, memory: 10GiB}
timeline:
  - {at: 20s, shutdown: {node: node1}}
  - {at: 4m, stop: {vm: mail}}
until: 8m
expect:
  vms: {db: {node: node3, state: running, restarts: 1}}
