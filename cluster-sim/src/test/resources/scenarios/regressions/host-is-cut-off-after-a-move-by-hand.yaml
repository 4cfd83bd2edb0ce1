# node1 is cut off before it has told that vm2 has come. Its guard saves vm2, which must run again afterwards.
name: host is cut off after a move by hand
seed: 272547
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
settings: {lease.blip: 10s}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  - {at: 20s, commitUpgrade: {}}
  - {at: 60s, moveByHand: {vm: vm2, to: node1}}
  - {at: 63s, network: {node: node1, up: false}}
  - {at: 243s, network: {node: node1, up: true}}
until: 6m
expect:
  vms:
    vm2: {node: node1, state: running, restarts: 0}
