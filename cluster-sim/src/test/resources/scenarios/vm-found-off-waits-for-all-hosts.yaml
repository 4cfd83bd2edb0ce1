# vm2 is found on node1, but off. While node3 is silent, it may have been moved on and run there, so it is not started.
name: a VM that is found off waits for the word of all hosts
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
  - {name: vm3, owner: node3}
timeline:
  # Its agent must not report the arrival.
  - {at: 59s, process: {node: node1, action: freeze}}
  - {at: 60s, moveByHand: {vm: vm2, to: node1}}
  - {at: 68s, power: {node: node1, on: false}}
  - {at: 240s, network: {node: node3, up: false}}
  - {at: 243s, power: {node: node1, on: true}}
until: 6m
expect:
  vms:
    vm2: {state: waiting}
