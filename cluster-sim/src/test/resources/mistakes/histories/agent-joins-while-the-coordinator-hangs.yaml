name: an agent joins again while the coordinator hangs before a write
nodes: {count: 4}
servers: 3
vms:
  - {name: db, owner: node4}
timeline:
  - {at: 5s, freezeBeforeWrite: [{node: node1, for: 1500ms}, {node: node2, for: 1500ms}, {node: node3, for: 1500ms}]}
  - {at: 5s, set: {vm: db, priority: high}}
  - {at: 5.1s, guestShutdown: {vm: db}, process: {node: node4, action: restart}}
until: 20s
