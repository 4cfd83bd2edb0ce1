# The returning owner started its outdated VM, and the status was Healthy.
name: a returning owner does not start a VM whose copy runs
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node1, care: moved}
timeline:
  - {at: 10s, copy: {vm: db, node: node2}}
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 50s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 70s, power: {node: node1, on: true}}
until: 140s
expect:
  vms: {db: {state: waiting, restarts: 0}}
