name: a host with a VM that cannot leave boots without its network
nodes: {count: 3}
vms:
  - {name: db, owner: node3, possibleOwners: [node3]}
timeline:
  - {at: 5s, power: {node: node3, on: false}, network: {node: node3, up: false}}
  - {at: 15s, power: {node: node3, on: true}}
  - {at: 60s, bystander: {node: node3}}
until: 80s
