# node1 dies before it has told that vm2 has come. Once it is back, and no other host has vm2, it starts there.
name: host dies after a move by hand
seed: 272547
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.pauseBefore: 1s, lease.toleratedInterruption: 10s}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 59s, ambush: {when: executes, then: [{at: 1ms, power: {node: node1, on: false}}]}}
  - {at: 60s, moveByHand: {vm: vm2, to: node1}}
  - {at: 243s, power: {node: node1, on: true}}
until: 6m
expect:
  vms:
    vm2: {node: node1, state: running}
