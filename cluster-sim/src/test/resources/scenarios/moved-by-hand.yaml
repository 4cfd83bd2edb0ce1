# The record follows, so each VM is protected where it is now. A host that loses nothing else proves it.
name: somebody moves VMs in the hypervisor
nodes: {count: 5}
registrations: true
atomicSwitchOver: true
vms:
  - {name: leaves, owner: node2}
  - {name: arrives, owner: node3}
  - {name: returns, owner: node3}
  - {name: grown, owner: node3}
  - {name: large, owner: node4, memory: 24GiB}
timeline:
  - {at: 30s, moveByHand: [{vm: leaves, to: node1}, {vm: arrives, to: node2}, {vm: returns, to: node4}]}
  - {at: 36s, moveByHand: {vm: returns, to: node3}}
  - {at: 40s, resizeByHand: {vm: grown, memory: 48GiB}}
  - {at: 90s, migrate: {vm: large, to: node3}}
  - {at: 120s, power: {node: node2, on: false}}
until: 300s
expect:
  vms:
    leaves: {node: node1, state: running, restarts: 0, migrations: 1}
    arrives: {node: [node1, node3, node4, node5], state: running, restarts: 1, migrations: 1}
    returns: {node: node3, state: running, restarts: 0, migrations: 2}
    large: {node: node4, state: running, migrations: 0}
  maxOutage: {leaves: 100ms, returns: 100ms}
