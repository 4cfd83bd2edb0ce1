name: the VM of a dead host that no probe reached waits for the file server
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 6s}
vms:
  - {name: erp, owner: node2, share: vms}
timeline:
  - {at: 0s, firewall: {node: node2, blocks: true}, fileServer: {keeps: 1m, closes: true}}
  - {at: 40s, power: {node: node2, on: false}}
until: 3m
expect:
  vms: {erp: {node: [node1, node3], state: running, restarts: 1}}
