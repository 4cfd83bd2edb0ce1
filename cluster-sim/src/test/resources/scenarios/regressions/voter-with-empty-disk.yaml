# A voter loses its disk just before an unreachable one counts. It cannot grant a lease, so it must not count.
name: voter-with-empty-disk
seed: 2
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
servers: 5
driftPpm: 200
registrations: false
featureLevel: 5
vms:
  - {name: vm1, memory: 1GiB, owner: node1}
timeline:
  - {at: 25s, partition: {groups: [[node1, node3, node4, node6], [node2, node5]]}}
  - {at: 30.126s, network: {node: node6, up: false}}
  - {at: 30.129s, process: {node: node3, action: kill}, wipeDisk: {node: node3}}
repairAt: 45s
until: 135s
