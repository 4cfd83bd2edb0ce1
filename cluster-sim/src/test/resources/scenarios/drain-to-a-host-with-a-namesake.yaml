name: an unrelated VM of the same name on the only other host does not block a drain
nodes: [{name: node1}, {name: node2}, {name: node3, witness: true}]
registrations: true
atomicSwitchOver: true
vms:
  - {name: web, owner: node1}
timeline:
  - {at: 20s, nameAlike: {vm: web}}
  - {at: 40s, migrate: {vm: web, to: node2}}
  - {at: 90s, drain: {node: node2}}
until: 3m
expect:
  vms: {web: {node: [node1], state: running, restarts: 0, migrations: 2}}
