# node2 turns to the disk of web only after the first sample has failed, and has never read it.
name: a silent host is not powered off while the others get only errors from its share
nodes:
  - {name: node1, fencing: device}
  - {name: node2, fencing: device}
  - {name: node3, fencing: device}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node3, share: data}
  - {name: web, owner: node3, share: data}
timeline:
  - {at: 30s, share: {node: node1, name: data, state: lost}}
  - {at: 30s, share: {node: node2, name: data, state: error}}
  - {at: 30s, share: {node: node3, name: data, state: lost}}
  - {at: 33s, network: {node: node3, up: false}}
until: 90s
expect:
  vms: {db: {node: node3, restarts: 0}, web: {node: node3, restarts: 0}}
