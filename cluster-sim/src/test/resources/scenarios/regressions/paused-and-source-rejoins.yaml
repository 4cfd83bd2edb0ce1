# The source rejoins just after it has taken a paused guest back. It must still resume it.
name: paused-and-source-rejoins
seed: 2
nodes: {count: 6}
settings: {lease.duration: 3500ms}
vms:
  - {name: vm1, memory: 1GiB, owner: node3}
faultRates: {lag: 0.3, lagBy: 2s}
timeline:
  - {at: 19s, ambush: {when: paused, then: [{at: 5ms, network: {node: node3, up: false}}, {at: 2.8s, network: {node: node3, up: true}}]}}
  - {at: 20s, storage: {node: node3, up: false}}
repairAt: 40s
until: 120s
