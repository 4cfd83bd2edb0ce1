name: the guest arrives, but its source does not hear that and resumes it
seed: 4
nodes: {count: 5}
servers: 3
settings: {lease.duration: 3500ms}
vms:
  - {name: db, owner: node5, memory: 1GiB}
timeline:
  - {at: 4s, ambush: {when: paused, then: [{at: 0ms, link: {from: node5, to: node4, up: false}}, {at: 30s, link: {from: node5, to: node4, up: true}}]}}
  - {at: 5s, migrate: {vm: db, to: node4}}
until: 35s
