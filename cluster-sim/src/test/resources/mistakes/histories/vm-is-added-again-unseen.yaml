name: a VM is removed and added again while its host is cut off from the database
nodes: {count: 3}
vms:
  - {name: db, owner: node2, memory: 1GiB}
timeline:
  - {at: 2.25s, set: {vm: db, maxRestarts: 1}}
  - {at: 2.5s, set: {vm: db, maxRestarts: 2}}
  - {at: 2.75s, set: {vm: db, maxRestarts: 3}}
  - {at: 3.0s, set: {vm: db, maxRestarts: 4}}
  - {at: 3.25s, set: {vm: db, maxRestarts: 5}}
  - {at: 3.5s, set: {vm: db, maxRestarts: 6}}
  - {at: 3.75s, set: {vm: db, maxRestarts: 7}}
  - {at: 4.0s, set: {vm: db, maxRestarts: 8}}
  - {at: 6s, coordinationLink: {node: node2, up: false}, remove: {vm: db}}
  - {at: 7s, add: {vm: db, memory: 1GiB, state: running}}
  - {at: 9s, coordinationLink: {node: node2, up: true}}
  - {at: 12s, stop: {vm: db}}
until: 40s
expect: {vms: {db: {state: off}}}
