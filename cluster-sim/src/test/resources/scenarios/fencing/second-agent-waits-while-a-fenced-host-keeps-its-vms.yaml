name: a second agent does not take the name of a fenced host whose VMs still run
nodes: {count: 4}
registrations: true
atomicSwitchOver: true
vms:
  - {name: db, owner: node4, share: vms}
timeline:
  - {at: 20s, loseGuard: {node: node4, hangs: true}, process: {node: node4, action: kill}}
  - {at: 30s, namesake: {node: node4, on: node3}}
until: 70s
expect:
  vms: {db: {node: node4, restarts: 0}}
  fenced: [node4]
