# The voters cannot be asked for the long promise at first. The agent stays until they can, so its VM runs on.
name: an agent is stopped during a blip
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: vm1, owner: node1}
timeline:
  - {at: 60s, network: {node: node1, up: false}}
  - {at: 61s, process: {node: node1, action: stop}}
  - {at: 67s, network: {node: node1, up: true}}
  - {at: 95s, process: {node: node1, action: restart}}
until: 3m
expect:
  vms:
    vm1: {node: node1, state: running, restarts: 0}
