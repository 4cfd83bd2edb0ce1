name: a host is not powered off while it may still hold the longer lease
nodes: {count: 3, fencing: device}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 30s}
vms:
  - {name: db, owner: node2}
timeline:
  - {at: 70s, config: {lease.duration: 3s500ms}}
  - {at: 70.01s, network: {node: node2, up: false}}
  - {at: 85s, network: {node: node2, up: true}}
until: 2m
expect:
  vms: {db: {node: [node2], state: running, restarts: 0}}
