name: waiting for the file server costs no attempt, however long it takes
nodes: {count: 3}
registrations: true
atomicSwitchOver: true
vms:
  - {name: sql, share: vms, owner: node1}
  - {name: web, share: vms, owner: node2, startAfter: sql}
  - {name: mail, owner: node3}
timeline:
  - {at: 30s, power: [{node: node1, on: false}, {node: node2, on: false}, {node: node3, on: false}]}
  - {at: 30s, storage: [{node: node1, up: false}, {node: node2, up: false}, {node: node3, up: false}]}
  - {at: 60s, power: [{node: node1, on: true}, {node: node2, on: true}, {node: node3, on: true}]}
  - {at: 12m, storage: [{node: node1, up: true}, {node: node2, up: true}, {node: node3, up: true}]}
until: 14m
expect:
  vms: {sql: {state: running, restarts: 1}, web: {state: running, restarts: 1}, mail: {state: running, restarts: 1}}
