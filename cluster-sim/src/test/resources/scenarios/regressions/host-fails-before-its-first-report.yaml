# The cluster knows no address at which to probe node1, so that its silence is no evidence.
name: a host whose processes hang before its first report keeps its running VM
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 0s, loseGuard: {node: node1, hangs: true}, process: {node: node1, action: freeze}}
until: 2m
expect:
  vms: {db: {node: node1, state: unmonitored, restarts: 0}}
