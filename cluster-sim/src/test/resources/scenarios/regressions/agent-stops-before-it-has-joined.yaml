# An agent starts during a blip, and is stopped for an upgrade before it has joined. Its VM must run on.
name: agent stops before it has joined
seed: 116339
nodes: [{name: node1}, {name: node2}, {name: witness, witness: true}]
registrations: true
atomicSwitchOver: true
settings: {lease.pauseBefore: 1s, lease.toleratedInterruption: 10s}
vms:
  - {name: vm1, owner: node1}
  - {name: vm2, owner: node2}
timeline:
  - {at: 60s, network: {node: node1, up: false}}
  - {at: 61s, process: {node: node1, action: kill}}
  - {at: 63s, process: {node: node1, action: restart}}
  - {at: 64s, network: {node: node1, up: true}}
  - {at: 64s, process: {node: node1, action: stop}}
  - {at: 89s, process: {node: node1, action: restart}}
until: 3m
expect:
  vms:
    vm1: {node: node1, state: running, restarts: 0}
