name: a VM that was saved with its host waits a while for that host, although room appears elsewhere
registrations: true
atomicSwitchOver: true
nodes: {count: 3, memory: 16GiB}
vms:
  - {name: db, owner: node1, share: vms, memory: 10GiB}
  - {name: web, owner: node2, share: vms, memory: 10GiB}
  - {name: mail, owner: node3, share: vms, memory: 10GiB}
timeline:
  - {at: 20s, shutdown: {node: node1}}
  - {at: 100s, stop: {vm: mail}}
  - {at: 160s, power: {node: node1, on: true}}
until: 5m
expect:
  vms: {db: {node: node1, state: running, restarts: 0}}
