name: a VM is not called safe while one that must share its rack waits
seed: 52619
nodes:
  - {name: node1, memory: 6GiB}
  - {name: node2, memory: 9GiB}
  - {name: node3, memory: 4GiB}
servers: 3
driftPpm: 400
registrations: true
atomicSwitchOver: true
secondNetwork: false
featureLevel: 6
settings: {failover.quarantineAfter: 0, failover.quarantineDuration: 1m, placement.balance: automatic}
racks:
  - {name: rack0, nodes: [node3]}
  - {name: rack1, site: site0, nodes: [node1]}
  - {name: rack2, site: site1, nodes: [node2]}
vms:
  - {name: vm1, memory: 2GiB, priority: low, readyAfter: 3s, owner: node3}
  - {name: vm2, memory: 2GiB, priority: high, preferredOwners: node2, readyAfter: 2s, owner: node3}
  - {name: vm3, memory: 1GiB, preferredOwners: node3, startAfter: vm1, readyAfter: 1s, owner: node1}
  - {name: vm4, memory: 3GiB, preferredOwners: node1, readyAfter: 3s, owner: node1}
rules:
  - {name: rule0, type: together, vms: [vm2, vm3, vm4], scope: rack}
  - {name: rule1, type: separate, vms: [vm2, vm4]}
  - {name: rule2, type: together, vms: [vm3, vm4]}
timeline:
  - {at: 27.5122698s, balance: {}}
  - {at: 37.164708903s, crash: {vm: vm3}}
  - {at: 64.640344553s, crash: {vm: vm1}}
  - {at: 69.973992542s, guestShutdown: {vm: vm3}}
  - {at: 71.359540131s, power: {node: node1, on: false}}
  - {at: 93.620910611s, power: {node: node1, on: true}}
repairAt: 94s
