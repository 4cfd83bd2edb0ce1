# For ten minutes no host can open vm1's files, although their share answers. vm1 must not be given up.
name: share answers without the files of a vm
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, owner: node1, share: data}
  - {name: vm2, owner: node2, share: data}
timeline:
  - {at: 29.99s, crash: {vm: vm1}}
  - at: 30s
    share:
      - {node: node1, name: data, vm: vm1, state: lost}
      - {node: node2, name: data, vm: vm1, state: lost}
      - {node: node3, name: data, vm: vm1, state: lost}
repairAt: 630s
