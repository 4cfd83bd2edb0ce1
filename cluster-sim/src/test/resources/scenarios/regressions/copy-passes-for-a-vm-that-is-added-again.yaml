name: a copy that passed for a newly added VM is no stale registration once the VM runs elsewhere
seed: 7830420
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
settings: {lease.duration: 17s250ms, lease.pauseBefore: 6s}
vms:
  - {name: vm2, memory: 2GiB, owner: node4}
timeline:
  - {at: 22.558565284s, copy: {vm: vm2, node: node1}}
  - {at: 22.558565284s, byHand: {vm: vm2, action: turn-off}}
  - {at: 92.361165862s, power: {node: node4, on: false}}
  - {at: 146.812309898s, remove: {vm: vm2}}
  - {at: 193.353961588s, add: {vm: vm2, memory: 2GiB}}
repairAt: 223s
expect:
  vms: {vm2: {state: running}}
