# The dead host's last report still shows the VM running when the copy starts.
name: a VM does not fail over beside a copy that has taken its place
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1}
timeline:
  - {at: 10s, copy: {vm: db, node: node2}}
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 30.2s, runCopy: {vm: db, node: node2, on: true}}
until: 90s
expect:
  vms: {db: {state: waiting, restarts: 0}}
