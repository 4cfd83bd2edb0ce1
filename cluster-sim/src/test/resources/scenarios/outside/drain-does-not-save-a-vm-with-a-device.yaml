name: a drain does not try to save a VM with a DDA device
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: cad, owner: node1, share: data}
timeline:
  - {at: 20s, assignDevice: {vm: cad}}
  - {at: 90s, drain: {node: node1, immovable: save}}
until: 4m
expect:
  vms:
    cad: {node: node1, state: running, restarts: 0}
