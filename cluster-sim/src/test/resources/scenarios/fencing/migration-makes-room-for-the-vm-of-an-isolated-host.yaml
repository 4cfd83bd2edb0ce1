name: a migration makes room for the VM of an isolated host, so its power-off helps
nodes: {count: 3, memory: 8GiB, fencing: device}
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, memory: 3GiB, owner: node1}
  - {name: files, memory: 4GiB, owner: node1}
  - {name: db, memory: 5GiB, owner: node2}
  - {name: mail, memory: 4GiB, owner: node3}
timeline:
  - {at: 60s, network: {node: node3, up: false}}
until: 3m
expect:
  vms: {mail: {node: node1, state: running}, web: {node: node2, restarts: 0}}
  fenced: [node3]
