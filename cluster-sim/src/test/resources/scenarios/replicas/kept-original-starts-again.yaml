# Its start action was cleared during the conflict. The last boot, without quorum, shows that it is back.
name: an original that is kept starts, and gets its start action back
nodes: {count: 2}
registrations: true
vms:
  - {name: db, owner: node1, replica: node2, care: moved, startAction: start}
timeline:
  - {at: 30s, power: {node: node1, on: false}}
  - {at: 60s, runCopy: {vm: db, node: node2, on: true}}
  - {at: 2m, power: {node: node1, on: true}}
  - {at: 4m, runCopy: {vm: db, node: node2, on: false}}
  - {at: 5m, keep: {vm: db, node: node1}}
  - {at: 8m, power: {node: node1, on: false}}
  - {at: 9m, power: {node: node1, on: true}, network: {node: node1, up: false}}
  - {at: 15m, network: {node: node1, up: true}}
until: 16m
expect:
  vms: {db: {node: node1, state: running}}
