name: no VM is shut down for its room while a more important one waits for it
nodes: {count: 3, memory: 8GiB}
settings: {placement.preempt: true}
vms:
  - {name: full, memory: 8GiB, priority: high, owner: node1}
  - {name: db, memory: 2GiB, owner: node2}
  - {name: mail, memory: 3GiB, priority: high, owner: node2}
  - {name: app, memory: 3GiB, priority: high, startAfter: db, owner: node3}
  - {name: web, memory: 2GiB, priority: high, owner: node3}
timeline:
  - {at: 20s, power: {node: node3, on: false}}
until: 2m
expect:
  vms: {app: {state: running}, db: {restarts: 0}}
