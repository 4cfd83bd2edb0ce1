name: the agent of a target hangs as its guest arrives, until the VM runs elsewhere
nodes: {count: 5}
servers: 3
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node5, memory: 1GiB}
timeline:
  - {at: 4s, ambush: {when: arrived, then: [{at: 0ms, process: {node: node4, action: freeze}}, {at: 30s, process: {node: node4, action: thaw}}]}}
  - {at: 5s, migrate: {vm: db, to: node4}}
until: 50s
