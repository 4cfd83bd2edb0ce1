# The firewall comes after the first trials, whose results must not outlast it.
name: a running host that no probe reaches keeps its guest
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.toleratedInterruption: 10s, lease.pauseBefore: 6s}
vms:
  - {name: erp, owner: node2, share: vms}
timeline:
  - {at: 1s, fileServer: {keeps: 2h, closes: true}}
  - {at: 20s, firewall: {node: node2, blocks: true}}
  - {at: 2m, loseGuard: {node: node2}, process: {node: node2, action: kill}}
until: 4m
expect:
  vms: {erp: {node: node2, restarts: 0}}
