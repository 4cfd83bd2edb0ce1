name: the stream of a migration breaks once the target runs the guest
nodes: {count: 3}
vms:
  - {name: db, owner: node3}
timeline:
  - {at: 4s, ambush: {when: executes, then: [{at: 0s, link: {from: node3, to: node2, up: false}}, {at: 0s, coordinationLink: {node: node2, up: false}}]}}
  - {at: 5s, migrate: {vm: db, to: node2}}
until: 40s
