# For two minutes no host can open vm1's files, although their share answers. vm1 must not be given up.
name: share answers without the files of a vm
seed: 710017
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
servers: 5
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.startsPerNode: 1, failover.quarantineDuration: 1m, health.storageWait: 21s}
vms:
  - {name: vm1, memory: 2GiB, owner: node5, share: data}
  - {name: vm2, memory: 3GiB, owner: node5, share: data}
timeline:
  - {at: 13.195607606s, storage: {node: node5, up: false}}
  - {at: 15.326219035s, storage: {node: node5, up: true}}
  - {at: 51.242615538s, process: {node: node5, action: freeze}}
  - {at: 54.755864289s, process: {node: node5, action: thaw}}
  - {at: 64.899597787s, storage: {node: node2, up: false}}
  - {at: 66.745080211s, storage: {node: node2, up: true}}
  - {at: 80.905482395s, share: {node: node4, name: data, state: error}}
  - {at: 81.471915129s, share: {node: node5, name: data, state: error}}
  - {at: 82.029935491s, share: {node: node5, name: data, vm: vm1, state: lost}}
  - {at: 82.283824707s, share: {node: node1, name: data, vm: vm1, state: closed}}
  - {at: 82.708962607s, share: {node: node2, name: data, vm: vm1, state: lost}}
  - {at: 83.141443141s, share: {node: node4, name: data, vm: vm1, state: closed}}
  - {at: 83.808442491s, share: {node: node3, name: data, vm: vm1, state: lost}}
  - {at: 102.936994875s, process: {node: node5, action: freeze}}
  - {at: 108.311817215s, process: {node: node5, action: thaw}}
  - {at: 120.986962761s, process: {node: node3, action: freeze}}
  - {at: 122.3044574s, process: {node: node3, action: thaw}}
  - {at: 147.340014713s, share: {node: node5, name: data, state: reached}}
  - {at: 152.514056329s, share: {node: node4, name: data, state: reached}}
repairAt: 196s
