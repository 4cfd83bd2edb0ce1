# node1 can run vm7, but its agent may not look at the share. Only the power of node3 can show that the disks are free.
name: a hung host is powered off for a VM whose disks no other agent can check
nodes: [{name: node1, fencing: device}, {name: node2, fencing: device}, {name: node3, fencing: device}]
registrations: false
vms: [{name: vm7, owner: node3, share: vms}]
timeline:
  - {at: 20s, share: {node: node1, name: vms, state: denied}}
  - {at: 20s, share: {node: node2, name: vms, state: error}}
  - {at: 40s, process: {node: node3, action: freeze}}
  - {at: 41s, power: {node: node3, on: false}}
  - {at: 41.1s, power: {node: node3, on: true}}
until: 60s
expect:
  vms: {vm7: {node: node1, state: running}}
