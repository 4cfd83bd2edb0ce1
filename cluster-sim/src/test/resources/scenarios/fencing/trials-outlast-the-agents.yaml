# No agent that remains has ever probed node1, and the file server would keep its handles for two hours.
name: stored trials let a host pass for dead after a power cut
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 6s}
vms:
  - {name: erp, owner: node1, share: vms}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 20s, power: [{node: node1, on: false}, {node: node2, on: false}, {node: node3, on: false}]}
  - {at: 30s, power: [{node: node2, on: true}, {node: node3, on: true}]}
until: 4m
expect:
  vms: {erp: {node: [node2, node3], state: running, restarts: 1}}
