name: a running test copy does not become a VM that was moved to a silent host
nodes: [{name: node1}, {name: node2}, {name: node3}, {name: node4}]
servers: 3
registrations: true
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 1GiB, owner: node1}
timeline:
  - {at: 30s, copy: {vm: vm1, node: node3}}
  - {at: 40s, runCopy: {vm: vm1, node: node3, on: true}}
  - {at: 50s, process: {node: node3, action: restart}}
  - {at: 58s, process: {node: node4, action: kill}}
  - {at: 60s, byHand: {vm: vm1, action: save}}
  - {at: 61s, moveByHand: {vm: vm1, to: node4}}
  - {at: 100s, byHand: {vm: vm1, action: start}}
repairAt: 150s
expect:
  vms: {vm1: {node: node4, state: running}}
