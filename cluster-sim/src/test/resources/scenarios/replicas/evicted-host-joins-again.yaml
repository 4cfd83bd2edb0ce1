name: an old copy is left alone when its evicted host joins again
nodes: {count: 6}
registrations: true
vms:
  - {name: db, owner: node6, replica: node2, care: moved, samePath: true}
timeline:
  - {at: 30s, power: {node: node6, on: false}}
  - {at: 60s, confirmDead: {node: node6}}
  - {at: 70s, replicaFailover: {node: node6}}
  - {at: 120s, removeNode: {node: node6, force: true}}
  - {at: 160s, wipeDisk: {node: node6}}
  - {at: 161s, power: {node: node6, on: true}}
until: 300s
expect:
  vms: {db: {node: node2, state: running}}
