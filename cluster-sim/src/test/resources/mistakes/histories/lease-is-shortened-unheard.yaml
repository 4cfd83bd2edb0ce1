name: a host misses that leases get shorter, and a voter loses its disk
nodes: {count: 3}
settings: {lease.duration: 30s}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 2s, link: {from: node3, to: node1, up: false}}
  - {at: 34s, coordinationLink: {node: node3, up: false}}
  - {at: 35s, config: {lease.duration: 3500ms}}
  - {at: 36s, network: {node: node3, up: false}, process: {node: node2, action: kill}, wipeDisk: {node: node2}}
  - {at: 37s, process: {node: node2, action: restart}}
  - {at: 42s, fence: {node: node3}}
until: 80s
