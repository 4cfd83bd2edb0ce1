name: a VM is stopped while its node claims it
nodes: {count: 3}
faultRates: {lag: 0.5, lagBy: 1s}
vms:
  - {name: db, owner: node3, state: off}
timeline:
  - {at: 4s, ambush: {when: assigned, then: [{at: 0s, stop: {vm: db}}]}}
  - {at: 5s, start: {vm: db}}
until: 20s
