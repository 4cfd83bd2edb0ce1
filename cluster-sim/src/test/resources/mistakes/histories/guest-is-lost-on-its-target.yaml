name: a migrated guest and the agent of its target crash before the arrival is stored
nodes: {count: 3}
vms:
  - {name: db, owner: node1, memory: 1GiB}
timeline:
  - {at: 4s, ambush: {when: executes, then: [{at: 0s, process: {node: node2, action: kill}}, {at: 500ms, crash: {vm: db}}, {at: 1s, process: {node: node2, action: restart}}]}}
  - {at: 5s, migrate: {vm: db, to: node2}}
until: 30s
