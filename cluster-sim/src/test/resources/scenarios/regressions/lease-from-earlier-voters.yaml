# A stopped agent's long lease outlasts two changes of voters. Failover must wait for it.
name: lease-from-earlier-voters
seed: 1
nodes:
  - {name: node1}
  - {name: node2}
  - {name: node3}
  - {name: node4}
  - {name: node5}
  - {name: node6}
  - {name: node7}
servers: 5
driftPpm: 200
registrations: false
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 1GiB, owner: node7}
timeline:
  - {at: 19s, link: {from: node7, to: node4, up: false}}
  - {at: 19s, link: {from: node7, to: node5, up: false}}
  - {at: 20s, process: {node: node7, action: stop}}
  - {at: 21.839s, vote: {node: node1, voter: false}}
  - {at: 43.785s, vote: {node: node3, voter: false}}
  - {at: 50s, process: {node: node7, action: restart}}
  - {at: 51.506s, network: {node: node7, up: false}}
repairAt: 90s
until: 180s
